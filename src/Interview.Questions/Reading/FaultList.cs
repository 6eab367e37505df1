using System.Collections.Immutable;
using Interview.Questions.Rendering;

namespace Interview.Questions.Reading;

/// <summary>Collects the errors in one file.</summary>
/// <param name="file">Its path, relative to the content folder.</param>
/// <param name="isForBank">
/// Whether the bank's completeness requirements apply. If not, a prompt and an answer are enough.
/// </param>
public sealed class FaultList(string file, bool isForBank = true)
{
    private readonly List<Fault> _faults = [];

    /// <summary>Whether nothing is wrong so far.</summary>
    public bool IsEmpty => _faults.Count == 0;

    public bool IsForBank => isForBank;

    /// <summary>Creates an empty list for parsing the same file again.</summary>
    internal FaultList CreateEmpty() => new(file, isForBank);

    public void Add(int line, string problem, string advice) => _faults.Add(new Fault(file, line, problem, advice));

    /// <summary>Reports missing content, such as a source, only if the bank's requirements apply.</summary>
    internal void AddGap(int line, string problem, string advice)
    {
        if (isForBank)
        {
            Add(line, problem, advice);
        }
    }

    public void Add(IEnumerable<TextFault> faults)
    {
        foreach (var fault in faults)
        {
            Add(fault.Line, fault.Problem, fault.Advice);
        }
    }

    /// <summary>Adds the errors from another parse of the same file.</summary>
    public void Add(FaultList other) => _faults.AddRange(other._faults);

    internal ImmutableArray<Fault> ToImmutableArray() => [.. _faults.Distinct()];
}

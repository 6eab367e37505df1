using System.Collections.Immutable;
using Interview.Questions.Reading;
using Interview.Simulation.Histories;
using Interview.Simulation.Histories.Models;

namespace Interview.Questions.Runs;

/// <summary>Checks whether the history of one register is linearizable.</summary>
/// <param name="Initial">The register's value before the first operation.</param>
/// <param name="History">The operations, in the format of <see cref="HistoryText"/>.</param>
public sealed record HistorySetup(string Initial, YamlText History) : RunSetup
{
    internal const string Model = "linearizability";

    internal static readonly ImmutableArray<string> Keys = ["initial", "history"];

    /// <summary>The number of operations that fit in the history's picture.</summary>
    private const int MaxOperations = 8;

    internal static HistorySetup Read(Fields values) => new(
        values.OptionalText("initial") ?? "0",
        values.FindText("history") ?? new YamlText(values.LineOf("history"), ""));

    public override ImmutableArray<RunResult> Run()
    {
        var isLegal = Check(ReadOperations()).IsLegal;
        return [new RunResult(this, [(RunResult.Holds, isLegal), ("linearizable", isLegal)])];
    }

    public override string GetFingerprint() => $"{Initial} {string.Join(' ', ReadOperations())}";

    public ConsistencyResult Check(ImmutableArray<Operation<Request, string>> operations) =>
        Consistency.Linearizable(new RegisterModel(Initial), operations);

    public ImmutableArray<Operation<Request, string>> ReadOperations()
    {
        var operations = Parse();
        if (operations.Length > MaxOperations)
        {
            throw CreateError($"A history can have at most {MaxOperations} operations.");
        }

        if (operations.Any(operation => operation.Input.Verb is not (Verb.Read or Verb.Write)))
        {
            throw CreateError("A history can have only reads and writes.");
        }

        if (operations.Any(operation => operation.Input.Key != operations[0].Input.Key))
        {
            throw CreateError("All operations have to use the same key.");
        }

        return operations;
    }

    private InvalidRunException CreateError(string problem) => new(History.Line, problem, cause: null);

    private ImmutableArray<Operation<Request, string>> Parse()
    {
        try
        {
            return HistoryText.Read(History.Value);
        }
        catch (FormatException error) when (ErrorPosition.Find(error) is { } position)
        {
            var line = History.BlockLine is { } firstLine ? firstLine + position.Line - 1 : History.Line;
            throw new InvalidRunException(line, position.Problem, error);
        }
    }
}

using System.Collections.Immutable;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Reading;

namespace Interview.Questions.Kinds.Cloze;

/// <summary>A blank in a cloze question.</summary>
/// <param name="Answers">The accepted answers. The first is displayed as the correct one.</param>
public sealed record Gap(ImmutableArray<string> Answers)
{
    /// <summary>The longest text for a gap, in characters.</summary>
    public const int MaxLength = 60;

    /// <summary>The word after the gap, which may be the unit of a number in it; empty if there is none.</summary>
    internal string NextWord { get; init; } = "";

    /// <summary>Determines whether an answer is accepted, ignoring case, spaces, hyphens, and number format.</summary>
    public bool Takes(string text) => Answers.Any(answer => IsSame(answer, text) || IsSameNumber(answer, text));

    /// <summary>Returns the type name, to avoid revealing the answers.</summary>
    public override string ToString() => nameof(Gap);

    /// <summary>Reads answers with bars between them.</summary>
    internal static Gap Of(string written, int line, FaultList faults)
    {
        var answers = written.Split('|', StringSplitOptions.TrimEntries);
        if (answers.Any(answer => Normalize(answer).Length == 0))
        {
            faults.Add(
                line, $"The gap {{{{{written}}}}} has an empty answer.", "Write it, or remove the vertical bar.");
        }
        else if (answers.Any(answer => answer.Length > MaxLength))
        {
            faults.Add(
                line, $"An answer of the gap {{{{{written}}}}} is too long.", $"Use at most {MaxLength} characters.");
        }

        return new Gap([.. answers]);
    }

    /// <summary>Determines whether two texts are equal, ignoring case, spaces, and hyphens.</summary>
    internal static bool IsSame(string a, string b) =>
        Normalize(a).Equals(Normalize(b), StringComparison.OrdinalIgnoreCase);

    private bool IsSameNumber(string answer, string text)
    {
        var right = WrittenNumber.Read(answer);
        var typed = WrittenNumber.Read(text);
        if (right is null || typed is null || right.Values.IsEmpty)
        {
            return false;
        }

        // What follows the number in the answer is part of it, as in "2PC", unless it's a unit.
        var hasSuffix = right.Rest.Length > 0;
        if (hasSuffix && typed.Rest.Length == 0 && !AskedUnit.IsKnown(right.Rest))
        {
            return false;
        }

        var unit = hasSuffix ? new AskedUnit(right.Rest, "") : AskedUnit.Before(NextWord);
        return unit.Interpret(typed).Contains(right.Values[0]);
    }

    private static string Normalize(string text) =>
        string.Concat(text.Where(letter => !char.IsWhiteSpace(letter) && !IsHyphen(letter)));

    private static bool IsHyphen(char character) => character is '-' or '\u2010' or '\u2011';
}

using System.Collections.Immutable;

namespace Interview.Questions;

/// <summary>The score and feedback for a response.</summary>
/// <param name="Score">From 0 (wrong) to 1 (right).</param>
/// <param name="Remarks">The feedback on parts of the response, mainly wrong picks. May be empty.</param>
public sealed record Grade(double Score, ImmutableArray<Remark> Remarks)
{
    /// <summary>The simulator's findings, a sentence or two each. Shown even for a correct response.</summary>
    public ImmutableArray<RichText> Findings { get; init; } = [];

    /// <summary>Whether grading was inconclusive, in which case the score is meaningless.</summary>
    public bool IsUndecided { get; init; }

    /// <summary>Creates a grade with findings, omitting empty ones.</summary>
    internal static Grade Of(double score, params IEnumerable<string> findings) => new(score, [])
    {
        Findings = [.. findings.Where(words => words.Length > 0).Select(RichText.Of)],
    };
}

/// <summary>A comment on a part of a response.</summary>
/// <param name="About">The part, such as the option that was picked.</param>
/// <param name="Misconception">The named misconception behind it, or null.</param>
/// <param name="Feedback">The corrective feedback.</param>
public sealed record Remark(RichText About, string? Misconception, RichText Feedback)
{
    /// <summary>Creates the remark for a wrong answer, or none if the question has no feedback for it.</summary>
    internal static ImmutableArray<Remark> Of(RichText about, string misconception, RichText feedback)
    {
        if (misconception.Length > 0)
        {
            return [new Remark(about, misconception, feedback)];
        }

        if (feedback.Plain.Length > 0)
        {
            return [new Remark(about, Misconception: null, feedback)];
        }

        return [];
    }
}

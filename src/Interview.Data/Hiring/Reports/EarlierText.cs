using System.Collections.Immutable;
using Interview.Questions;

namespace Interview.Data.Hiring.Reports;

/// <summary>A wording that candidates saw, which a new key reaches only if a member confirms it.</summary>
/// <param name="Title">The question's title.</param>
/// <param name="Asked">That wording, with the key that scores it so far.</param>
/// <param name="Corrected">The text that has the new key.</param>
/// <param name="Choice">The member's choices that still hold, or else the suggested ones.</param>
/// <param name="Basis">Identifies both texts, the pairs, and <see cref="Changes"/>.</param>
public sealed record EarlierText(
    string Title, ShownText Asked, ShownText Corrected, EarlierTextChoice Choice, string Basis)
{
    /// <summary>The parts that the corrected text doesn't have in the same words.</summary>
    public ImmutableArray<RewordedPart> Reworded { get; init; } = [];

    /// <summary>Who gains or loses if it's confirmed, by number.</summary>
    public ImmutableArray<AnswerChange> Changes { get; init; } = [];

    /// <summary>The number of people who saw it and are still taking the test.</summary>
    public int Taking { get; init; }

    public bool IsConfirmed => Choice.ConfirmedBasis == Basis;
}

/// <summary>What a member has chosen for an <see cref="EarlierText"/>.</summary>
/// <param name="Hash">The hash of the test's first text with that wording.</param>
/// <param name="Pairs">The new part that each reworded one counts as, by index.</param>
public sealed record EarlierTextChoice(Guid Test, string Hash, IReadOnlyDictionary<int, int> Pairs)
{
    /// <summary>The <see cref="EarlierText.Basis"/> that they saw when they confirmed it, or null.</summary>
    public string? ConfirmedBasis { get; init; }

    /// <summary>Determines whether it confirms something other than what a re-scoring would do now.</summary>
    internal bool IsOutdated(IEnumerable<EarlierText> current) =>
        ConfirmedBasis is not null && !current.Any(text => text.IsConfirmed && text.Basis == ConfirmedBasis);
}

/// <summary>A question's text and key, to compare with another.</summary>
/// <param name="Options">The options or other parts, as plain text.</param>
/// <param name="Setup">The settings of a question that's graded by running it, or empty.</param>
public sealed record ShownText(RichText Prompt, ImmutableArray<string> Options, string Setup, string Key);

/// <summary>A candidate's points for one answer, without and with a new key.</summary>
public sealed record AnswerChange(string Name, string Answer, double Before, double After);

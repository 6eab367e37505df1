using Interview.Data.Teams.Sets;

namespace Interview.Data.Teams.Assessing;

/// <summary>What a candidate agrees to.</summary>
public sealed record AssessmentTerms
{
    /// <summary>What it's for, such as the role.</summary>
    public required string Title { get; init; }

    /// <summary>From when on one can start.</summary>
    public required DateTimeOffset OpensAt { get; init; }

    /// <summary>Until when one can start; whoever has started keeps their whole time.</summary>
    public required DateTimeOffset ClosesAt { get; init; }

    /// <summary>The time limit.</summary>
    public required int Minutes { get; init; }

    /// <summary>When names and answers are deleted; anonymous statistics stay.</summary>
    public required DateTimeOffset KeepUntil { get; init; }

    /// <summary>What candidates see afterwards.</summary>
    public CandidateView Shows { get; init; }

    /// <summary>Whether the team learns when a candidate leaves the page.</summary>
    public bool RecordsFocus { get; init; }

    /// <summary>Whether the team learns how much text a candidate pastes.</summary>
    public bool RecordsPastes { get; init; }

    /// <summary>Whether the terms make sense together.</summary>
    internal bool AreGood => EmailedNames.IsPlain(Title)
        && Title.Length <= QuestionSets.TitleMost
        && OpensAt < ClosesAt
        && ClosesAt < KeepUntil
        && Minutes is >= 1 and <= 24 * 60
        && Enum.IsDefined(Shows);

    /// <summary>Whether one can start at a given time.</summary>
    internal bool AreOpenAt(DateTimeOffset now) => OpensAt <= now && now < ClosesAt;

    /// <summary>Whether somebody who has started under other terms was told the same about time and evidence.</summary>
    internal bool TellTheSame(AssessmentTerms other) =>
        (Minutes, RecordsFocus, RecordsPastes) == (other.Minutes, other.RecordsFocus, other.RecordsPastes);
}

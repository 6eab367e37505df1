using System.Collections.Immutable;
using Interview.Data.Teams.Sets;

namespace Interview.Data.Teams.Assessing;

/// <summary>What a candidate agrees to.</summary>
public sealed record AssessmentTerms
{
    /// <summary>The longest name or address of the contact, in characters.</summary>
    public const int ContactMost = 200;

    /// <summary>The longest <see cref="Welcome"/>, in characters.</summary>
    public const int WelcomeMost = 500;

    /// <summary>The longest <see cref="EmailText"/>, in characters.</summary>
    public const int EmailTextMost = 4000;

    /// <summary>The maximum <see cref="DaysToStart"/>.</summary>
    public const int MaxDaysToStart = 365;

    /// <summary>The extra time that a team can offer, in percent of the time limit.</summary>
    public static readonly ImmutableArray<int> ExtraPercents = [25, 50, 100];

    /// <summary>What it's for, such as the role.</summary>
    public required string Title { get; init; }

    /// <summary>From when on one can start.</summary>
    public required DateTimeOffset OpensAt { get; init; }

    /// <summary>Until when one can start; whoever has started keeps their whole time.</summary>
    public required DateTimeOffset ClosesAt { get; init; }

    /// <summary>How many days each candidate has to start. Null for as long as the assessment is open.</summary>
    public int? DaysToStart { get; init; }

    /// <summary>The IANA time zone for dates in emails, or null for UTC.</summary>
    public string? TimeZone { get; init; }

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

    /// <summary>What candidates may use; null where the team doesn't say.</summary>
    public AllowedHelp? Help { get; init; }

    /// <summary>Who answers the questions of candidates; may be empty.</summary>
    public string ContactName { get; init; } = "";

    /// <summary>Their address; may be empty.</summary>
    public string ContactEmail { get; init; } = "";

    /// <summary>A sentence from the team, for the first page and the invitation; may be empty.</summary>
    public string Welcome { get; init; } = "";

    /// <summary>The invitation in the team's own words; empty for the one that follows from these terms.</summary>
    public string EmailText { get; init; } = "";

    /// <summary>How much extra time candidates can choose themselves, in percent of the time limit.</summary>
    public int ExtraPercentMost { get; init; }

    /// <summary>Whether those who haven't started get one email, two days before the last start.</summary>
    public bool Reminds { get; init; }

    /// <summary>Whether the survey on race and gender is turned off.</summary>
    public bool SkipsDemographicSurvey { get; init; }

    /// <summary>The deadline for a new invitation, or null if invitations don't have their own.</summary>
    public DateTimeOffset? ComputeDeadline(DateTimeOffset now) =>
        DaysToStart is { } days ? (now < OpensAt ? OpensAt : now).AddDays(days) : null;

    /// <summary>The deadline after a new link: the days start over, unless the invitation has longer anyway.</summary>
    public DateTimeOffset? RenewDeadline(DateTimeOffset? deadline, DateTimeOffset now) =>
        deadline <= (ComputeDeadline(now) ?? now) || deadline <= OpensAt ? ComputeDeadline(now) : deadline;

    /// <summary>Whether an invitation can get this deadline: in the future, while the assessment is open.</summary>
    public bool AllowsDeadline(DateTimeOffset deadline, DateTimeOffset now) =>
        deadline > now && deadline > OpensAt && deadline <= ClosesAt;

    /// <summary>The earlier of an invitation's own deadline and the assessment's closing time.</summary>
    public DateTimeOffset ClampDeadline(DateTimeOffset? deadline) => deadline < ClosesAt ? deadline.Value : ClosesAt;

    /// <summary>A share of the time limit, rounded up to whole minutes.</summary>
    public int MinutesOf(int percent) => ((Minutes * percent) + 99) / 100;

    /// <summary>The extra time that candidates can choose from, in minutes.</summary>
    public IEnumerable<int> ExtraChoices() =>
        ExtraPercents.Where(percent => percent <= ExtraPercentMost).Select(MinutesOf).Distinct();

    /// <summary>Whether the terms make sense together.</summary>
    internal bool AreGood => EmailedNames.IsPlain(Title)
        && Title.Length <= QuestionSets.TitleMost
        && OpensAt < ClosesAt
        && ClosesAt < KeepUntil
        && DaysToStart is null or (>= 1 and <= MaxDaysToStart)
        && Minutes is >= 1 and <= 24 * 60
        && Enum.IsDefined(Shows)
        && (Help is not { } help || Enum.IsDefined(help))
        && new[] { ContactName, ContactEmail }.All(
            text => text.Length == 0 || (text.Length <= ContactMost && EmailedNames.IsPlain(text)))
        && EmailedNames.IsText(Welcome, WelcomeMost)
        && EmailedNames.IsText(EmailText, EmailTextMost)
        && (ExtraPercentMost == 0 || ExtraPercents.Contains(ExtraPercentMost));

    /// <summary>Whether a candidate can start at the given time.</summary>
    internal bool IsOpenAt(DateTimeOffset now, DateTimeOffset? deadline = null) =>
        OpensAt <= now && now < ClampDeadline(deadline);

    /// <summary>
    /// Whether candidates who started under the other terms saw the same rules on time, help, and evidence.
    /// </summary>
    internal bool HasSameRules(AssessmentTerms other) =>
        (Minutes, Help, RecordsFocus, RecordsPastes)
        == (other.Minutes, other.Help, other.RecordsFocus, other.RecordsPastes);
}

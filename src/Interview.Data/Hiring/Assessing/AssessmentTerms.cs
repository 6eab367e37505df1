using System.Collections.Immutable;
using Interview.Data.Hiring.Sets;

namespace Interview.Data.Hiring.Assessing;

/// <summary>An assessment's schedule, rules, and other terms that candidates agree to.</summary>
public sealed record AssessmentTerms
{
    /// <summary>The maximum length of the contact's name or email address, in characters.</summary>
    public const int MaxContactLength = 200;

    /// <summary>The maximum length of <see cref="Welcome"/>, in characters.</summary>
    public const int MaxWelcomeLength = 500;

    /// <summary>The maximum length of <see cref="EmailText"/>, in characters.</summary>
    public const int MaxEmailTextLength = 4000;

    /// <summary>The maximum <see cref="DaysToStart"/>.</summary>
    public const int MaxDaysToStart = 365;

    private const int MaxMinutes = 24 * 60;

    /// <summary>The extra time that a team can offer, in percent of the time limit.</summary>
    public static readonly ImmutableArray<int> ExtraPercents = [25, 50, 100];

    /// <summary>The assessment's title, such as the job role.</summary>
    public required string Title { get; init; }

    /// <summary>The earliest time that candidates can start.</summary>
    public required DateTimeOffset OpensAt { get; init; }

    /// <summary>The latest time that candidates can start. Anyone who has started gets their full time.</summary>
    public required DateTimeOffset ClosesAt { get; init; }

    /// <summary>How many days each candidate has to start. Null for as long as the assessment is open.</summary>
    public int? DaysToStart { get; init; }

    /// <summary>The IANA time zone for dates in emails, or null for UTC.</summary>
    public string? TimeZone { get; init; }

    /// <summary>The time limit.</summary>
    public required int Minutes { get; init; }

    /// <summary>When names and answers are deleted; anonymous statistics stay.</summary>
    public required DateTimeOffset KeepUntil { get; init; }

    /// <summary>The level of results that candidates see after their attempt.</summary>
    public CandidateView Shows { get; init; }

    /// <summary>Whether to record when a candidate leaves the page.</summary>
    public bool RecordsFocus { get; init; }

    /// <summary>Whether to record how much text a candidate pastes.</summary>
    public bool RecordsPastes { get; init; }

    /// <summary>The resources that candidates may use, or null if unspecified.</summary>
    public AllowedHelp? Help { get; init; }

    /// <summary>The name of the contact for candidates' questions; may be empty.</summary>
    public string ContactName { get; init; } = "";

    /// <summary>The contact's email address; may be empty.</summary>
    public string ContactEmail { get; init; } = "";

    /// <summary>A sentence from the team, for the first page and the invitation; may be empty.</summary>
    public string Welcome { get; init; } = "";

    /// <summary>Custom text for the invitation email, or empty to generate it from these terms.</summary>
    public string EmailText { get; init; } = "";

    /// <summary>The maximum extra time that candidates can choose, as a percentage of the time limit.</summary>
    public int ExtraPercentMost { get; init; }

    /// <summary>Whether candidates who haven't started get a reminder two days before their deadline.</summary>
    public bool Reminds { get; init; }

    /// <summary>Whether the survey on race and gender is turned off.</summary>
    public bool SkipsDemographicSurvey { get; init; }

    /// <summary>Returns a new invitation's deadline, or null if invitations don't have their own.</summary>
    public DateTimeOffset? ComputeDeadline(DateTimeOffset now)
    {
        if (DaysToStart is not { } days)
        {
            return null;
        }

        var earliestStart = now < OpensAt ? OpensAt : now;
        return earliestStart.AddDays(days);
    }

    /// <summary>
    /// Returns a reissued link's deadline: the days to start reset, unless the old deadline is later.
    /// </summary>
    internal DateTimeOffset? RenewDeadline(DateTimeOffset? deadline, DateTimeOffset now)
    {
        var renewed = ComputeDeadline(now);
        var isTooEarly = deadline <= (renewed ?? now) || deadline <= OpensAt;
        return isTooEarly ? renewed : deadline;
    }

    /// <summary>
    /// Determines whether an invitation can get this deadline: in the future, while the assessment is open.
    /// </summary>
    public bool AllowsDeadline(DateTimeOffset deadline, DateTimeOffset now) =>
        deadline > now && deadline > OpensAt && deadline <= ClosesAt;

    /// <summary>Returns the earlier of an invitation's own deadline and the assessment's closing time.</summary>
    public DateTimeOffset ClampDeadline(DateTimeOffset? deadline) => deadline < ClosesAt ? deadline.Value : ClosesAt;

    /// <summary>Returns a percentage of the time limit, rounded up to whole minutes.</summary>
    internal int PercentToMinutes(int percent) => ((Minutes * percent) + 99) / 100;

    /// <summary>Lists the amounts of extra time that candidates can choose from, in minutes.</summary>
    public IEnumerable<int> ListExtraMinutes() =>
        ExtraPercents.Where(percent => percent <= ExtraPercentMost).Select(PercentToMinutes).Distinct();

    /// <summary>Whether the terms are valid and consistent.</summary>
    internal bool AreValid => HasValidText() && HasValidSchedule() && HasValidChoices();

    /// <summary>Determines whether a candidate can start at the given time.</summary>
    internal bool IsOpenAt(DateTimeOffset now, DateTimeOffset? deadline = null) =>
        OpensAt <= now && now < ClampDeadline(deadline);

    /// <summary>
    /// Determines whether candidates who started under the other terms saw the same rules on time, help, and evidence.
    /// </summary>
    internal bool HasSameRules(AssessmentTerms other) =>
        (Minutes, Help, RecordsFocus, RecordsPastes)
        == (other.Minutes, other.Help, other.RecordsFocus, other.RecordsPastes);

    private static bool IsValidContact(string text) =>
        text.Length == 0 || (text.Length <= MaxContactLength && EmailedNames.IsPlain(text));

    private bool HasValidText() =>
        EmailedNames.IsPlain(Title)
        && Title.Length <= QuestionSets.MaxTitleLength
        && IsValidContact(ContactName)
        && IsValidContact(ContactEmail)
        && EmailedNames.IsText(Welcome, MaxWelcomeLength)
        && EmailedNames.IsText(EmailText, MaxEmailTextLength);

    private bool HasValidSchedule() =>
        OpensAt < ClosesAt
        && ClosesAt < KeepUntil
        && DaysToStart is null or (>= 1 and <= MaxDaysToStart)
        && Minutes is >= 1 and <= MaxMinutes;

    private bool HasValidChoices() =>
        Enum.IsDefined(Shows)
        && (Help is null || Enum.IsDefined(Help.Value))
        && (ExtraPercentMost == 0 || ExtraPercents.Contains(ExtraPercentMost));
}

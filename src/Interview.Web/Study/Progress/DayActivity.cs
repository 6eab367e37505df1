namespace Interview.Web.Study.Progress;

/// <summary>What a learner did on one day.</summary>
/// <param name="Score">Such as <c>15 correct, 6 missed</c>, or empty without answers.</param>
/// <param name="Summary">The day in a few words.</param>
internal sealed record DayActivity(DateOnly Date, string Score, string Summary, IReadOnlyList<StudyDayEntry> Entries);

/// <summary>One piece of a day's work, with the page that shows it.</summary>
/// <param name="Result">Its score, or how it was done.</param>
internal sealed record StudyDayEntry(DateOnly Date, string Title, string Url, string Result)
{
    /// <summary>How the day's summary names it, or null for a small item.</summary>
    public string? Highlight { get; init; }
}

/// <summary>Some of a learner's days, the latest first.</summary>
/// <param name="HasEarlier">Whether there are days before these.</param>
internal sealed record StudyDays(IReadOnlyList<DayActivity> Days, bool HasEarlier);

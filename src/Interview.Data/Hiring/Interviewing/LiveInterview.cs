using System.Collections.Immutable;
using Interview.Data.Hiring.Reports;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>A live interview, as one member may see it.</summary>
/// <param name="Title">The set's title.</param>
/// <param name="Key">The key in the candidate's link, or null unless the member can run the interview.</param>
/// <param name="Panel">The interviewers, with those who submitted first.</param>
/// <param name="Scorecards">The scorecards, or none while the member still has to score the candidate.</param>
public sealed record LiveInterview(
    Guid Id,
    Guid Set,
    int Version,
    string Title,
    DateTimeOffset At,
    string? Key,
    InterviewedCandidate Candidate,
    ImmutableArray<LiveInterviewItem> Items,
    ImmutableArray<PanelMember> Panel,
    ImmutableArray<Scorecard> Scorecards)
{
    /// <summary>Whether it has started, or is over.</summary>
    public LiveInterviewStatus Status { get; init; }

    /// <summary>The decision on this interview, or null if it's hidden from the member.</summary>
    public Decision? Decision { get; init; }

    /// <summary>The decision last sent to the candidate, or null if there's none, or if it's hidden.</summary>
    public Decision? SentDecision { get; init; }

    /// <summary>Whether it's ready for a decision: it wasn't canceled, and the panel's scorecards are in.</summary>
    public bool IsFinished => Status != LiveInterviewStatus.Canceled && Submitted > 0 && !Missing.Any();

    /// <summary>The member's own scorecard, once it's submitted.</summary>
    public Scorecard? OwnScorecard { get; init; }

    /// <summary>Whether the member is one of the interviewers.</summary>
    public bool IsOnPanel { get; init; }

    /// <summary>Whether the member's scorecard is due.</summary>
    public bool IsOwed => IsOnPanel && OwnScorecard is null && Status != LiveInterviewStatus.Canceled;

    /// <summary>The number of scorecards, including hidden ones.</summary>
    public int Submitted => Panel.Count(member => member.HasSubmitted);

    /// <summary>The interviewers whose scorecards are due.</summary>
    public IEnumerable<PanelMember> Missing =>
        Panel.Where(member => !member.HasSubmitted && Status != LiveInterviewStatus.Canceled);

    /// <summary>Whether there are scorecards that the member can't read yet.</summary>
    public bool HasHiddenScores => Submitted > Scorecards.Length;

    /// <summary>The average recommendation, from 0 for "strong no" to 3, or null without a scorecard.</summary>
    public double? AverageRecommendation => Scorecards.Average(card => (int?)card.Recommendation);

    /// <summary>Whether it talks through the candidate's own test answers, instead of asking the set.</summary>
    public bool IsAboutTest => Items is [{ TestIndex: not null }, ..];

    /// <summary>How many answers the panel rated "explained" and "partly", by the rating nearest its average.</summary>
    public (int Fully, int Partly) Explained
    {
        get
        {
            var shares = ListAverages().Select(average => average.Points / average.Possible).ToList();
            return (shares.Count(share => share > 0.75), shares.Count(share => share is > 0.25 and <= 0.75));
        }
    }

    /// <summary>The number of the set's questions.</summary>
    public int QuestionCount => Items.Count(item => !item.IsExtra);

    /// <summary>The number of the set's questions that anyone scored.</summary>
    public int ScoredCount => ListAverages().Count();

    /// <summary>The fraction of the set's points, or null unless all of its questions were scored.</summary>
    public double? Share
    {
        get
        {
            var averages = ListAverages().ToList();
            var possible = averages.Sum(average => average.Possible);
            if (averages.Count < QuestionCount || possible <= 0)
            {
                return null;
            }

            return averages.Sum(average => average.Points) / possible;
        }
    }

    /// <summary>Averages by question, so that a nearly empty scorecard doesn't weigh as much as a full one.</summary>
    private IEnumerable<(double Points, double Possible)> ListAverages()
    {
        foreach (var (index, item) in Items.Index())
        {
            if (!item.IsExtra && Scorecards.Average(card => card.Answers[index].GetPoints(item)) is { } points)
            {
                yield return (points, item.Points);
            }
        }
    }
}

/// <summary>The candidate in a live interview.</summary>
/// <param name="Name">Their name, or their number if they withdrew or the member still has to grade their test.</param>
public sealed record InterviewedCandidate(Guid Id, Guid Assessment, int Number, string Name)
{
    /// <summary>The email address, or null if there's none, or if it's hidden.</summary>
    public string? Email { get; init; }

    /// <summary>Whether they withdrew by deleting their data, and so need no decision.</summary>
    public bool HasWithdrawn { get; init; }
}

/// <summary>An interviewer.</summary>
/// <param name="Email">Their address, or null if the account was deleted.</param>
public sealed record PanelMember(Guid Id, string? Email, bool HasSubmitted);

/// <summary>The life cycle of a live interview.</summary>
public enum LiveInterviewStatus
{
    /// <summary>The candidate hasn't been shown anything yet.</summary>
    NotStarted,

    /// <summary>Its clock is running.</summary>
    Running,

    /// <summary>An interviewer ended it, or submitted its last scorecard.</summary>
    Ended,

    /// <summary>It was called off, and doesn't count.</summary>
    Canceled,
}

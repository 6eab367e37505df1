using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Interview.Practice.Scoring;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>One interviewer's evaluation, with an answer for each question of the interview.</summary>
public sealed record Scorecard(ImmutableArray<ScorecardAnswer> Answers, Recommendation Recommendation, string Summary)
{
    /// <summary>The interviewer's email address, or null if the account was deleted.</summary>
    [JsonIgnore]
    public string? By { get; init; }

    /// <summary>How many times it was submitted. To submit it, pass the version that it replaces, or 0.</summary>
    [JsonIgnore]
    public int Version { get; init; }

    /// <summary>When it was first submitted.</summary>
    [JsonIgnore]
    public DateTimeOffset SubmittedAt { get; init; }

    /// <summary>When it was last amended, if it was.</summary>
    [JsonIgnore]
    public DateTimeOffset? AmendedAt { get; init; }

    /// <summary>The recommendation before the first amendment, if there was one.</summary>
    [JsonIgnore]
    public Recommendation? FirstRecommendation { get; init; }

    /// <summary>Whether the interviewer joined the panel late, and so could have read another scorecard.</summary>
    [JsonIgnore]
    public bool HasJoinedLate { get; init; }

    /// <summary>Adds up the questions that were scored. The others count neither for nor against anyone.</summary>
    public (double Points, double Possible, int Scored) GetTotal(ImmutableArray<LiveInterviewItem> items)
    {
        var scored = Answers.Zip(items).Where(pair => pair.First.Found is not null).ToList();
        var points = scored.Sum(pair => pair.First.GetPoints(pair.Second) ?? 0);
        return (points, scored.Sum(pair => pair.Second.Points), scored.Count);
    }
}

/// <summary>An interviewer's evaluation of one answer.</summary>
/// <param name="Found">The rubric points that the candidate made, or null if the question wasn't scored.</param>
/// <param name="IsPartial">Whether those rubric points earn only half credit.</param>
public sealed record ScorecardAnswer(ImmutableArray<int>? Found, string Notes = "", bool IsPartial = false)
{
    /// <summary>Returns the points earned, or null if the question wasn't scored.</summary>
    public double? GetPoints(LiveInterviewItem item)
    {
        if (Found is not { } found)
        {
            return null;
        }

        return CandidateScore.ScoreByRubric(item.Points, found.Length, item.Criteria, IsPartial);
    }

    /// <summary>Determines whether each rubric point exists, and is listed only once.</summary>
    internal bool IsValidFor(LiveInterviewItem item)
    {
        if (Found is not { } found)
        {
            return true;
        }

        return found.Intersect(Enumerable.Range(0, item.Criteria)).Count() == found.Length;
    }
}

/// <summary>Whether an interviewer would hire. The numbers are stored.</summary>
public enum Recommendation
{
    /// <summary>Definitely not.</summary>
    StrongNo = 0,

    /// <summary>Below the bar.</summary>
    No = 1,

    /// <summary>Meets the bar.</summary>
    Yes = 2,

    /// <summary>Well above the bar.</summary>
    StrongYes = 3,
}

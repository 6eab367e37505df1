using System.Collections.Immutable;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Messages;
using Interview.Playback.Formatting;
using Interview.Questions;
using Interview.Questions.Kinds.Open;
using Interview.Web.Hiring.Messages;
using Interview.Web.Hiring.People;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.Interviewing;

/// <summary>The labels and URLs of live interviews.</summary>
internal static class LiveInterviewText
{
    public static string GetLabel(Recommendation recommendation) => recommendation switch
    {
        Recommendation.StrongNo => "Strong no",
        Recommendation.No => "No",
        Recommendation.Yes => "Yes",
        _ => "Strong yes",
    };

    public static string GetLabel(LiveInterviewStatus status) => status switch
    {
        LiveInterviewStatus.NotStarted => "Not started",
        LiveInterviewStatus.Running => "In progress",
        LiveInterviewStatus.Ended => "Ended",
        _ => "Canceled",
    };

    /// <summary>Names those whose scorecards are due, or returns null if there are none.</summary>
    public static string? DescribeMissing(LiveInterview interview) => interview.Missing.Any()
        ? $"Waiting for {string.Join(", ", interview.Missing.Select(member => member.Email))}."
        : null;

    /// <summary>Lists what a reader should know about a scorecard's independence.</summary>
    public static IEnumerable<string> ListCaveats(Scorecard scorecard)
    {
        if (scorecard.HasJoinedLate)
        {
            yield return "Joined the panel after another scorecard was submitted.";
        }

        if (scorecard.AmendedAt is { } amendedAt)
        {
            yield return $"Amended on {TimeText.FormatDateTime(amendedAt)}.";
        }

        if (scorecard.FirstRecommendation is { } first && first != scorecard.Recommendation)
        {
            yield return $"The first recommendation was “{GetLabel(first)}”.";
        }
    }

    public static ImmutableArray<RichText> ListCriteria(Question question) => question is OpenQuestion open
        ? [.. open.Rubric.Select(point => point.Text)]
        : [RichText.Of("The answer is correct.")];

    public static string DescribeQuestion(LiveInterviewItem item, Question question)
    {
        var hasGenericSectionTitle = item.Section == "Questions";
        var section = hasGenericSectionTitle ? "" : item.Section;
        var unit = item.Points == 1 ? "point" : "points";
        var duration = question.SuggestedMinutes is { } minutes ? Numbers.Pluralize(minutes, "minute") : "";
        string[] parts = [question.TeamTopic ?? section, $"{Format(item.Points)} {unit}", duration];
        return string.Join(" · ", parts.Where(part => part.Length > 0));
    }

    public static string DescribeExplained(LiveInterview interview)
    {
        var (fully, partly) = interview.Explained;
        var unrated = interview.QuestionCount - interview.ScoredCount;
        return $"Explained {fully} of {interview.ScoredCount}"
            + (partly > 0 ? $", {partly} partly" : "")
            + (unrated > 0 ? $", {unrated} not rated" : "");
    }

    /// <summary>Returns the label of one of <see cref="ScorecardForm.Ratings"/>.</summary>
    public static string GetLabel(string rating, LiveInterviewItem item) => (rating, item.TestIndex) switch
    {
        ("Yes", not null) => "Explained",
        ("No", not null) => "Couldn't",
        _ => rating,
    };

    public static string DescribeTotal(LiveInterview interview, Scorecard scorecard)
    {
        if (interview.IsAboutTest && interview with { Scorecards = [scorecard] } is { ScoredCount: > 0 } own)
        {
            return DescribeExplained(own);
        }

        var (points, possible, scored) = scorecard.GetTotal(interview.Items);
        if (scored == 0)
        {
            return "No question was scored";
        }

        return $"{Format(points)} of {Format(possible)} points, "
            + $"on {scored} of {Numbers.Pluralize(interview.Items.Length, "question")}";
    }

    public static string DescribePoints(ScorecardAnswer answer, LiveInterviewItem item)
    {
        if (answer.GetPoints(item) is not { } points)
        {
            return "Not scored";
        }

        return item.TestIndex is null
            ? $"{Format(points)} of {Format(item.Points)}"
            : GetLabel(ScorecardForm.ToRating(answer), item);
    }

    /// <summary>Creates the home page's reminder of a scorecard that the user owes.</summary>
    public static ActionItem CreateActionItem(Guid team, LiveInterview interview) => new(
        NoticeKinds.None,
        interview.Id,
        $"Score {interview.Candidate.Name}",
        interview.Title,
        GetUrl(team, interview.Id))
    {
        Button = "Open your scorecard",
    };

    public static string GetUrl(Guid team, Guid interview) => $"/teams/{team}/interviews/{interview}";

    public static string GetReportUrl(Guid team, InterviewedCandidate candidate) =>
        CandidateUrls.GetPage(team, candidate.Assessment, candidate.Id);

    public static string GetScreenUrl(string key) => $"/assess/live/{key}";

    private static string Format(double points) => Numbers.Format(Math.Round(points, 2));
}

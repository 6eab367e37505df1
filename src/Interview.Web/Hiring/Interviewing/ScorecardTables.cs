using System.Collections.Immutable;
using System.Globalization;
using Interview.Data.Hiring.Interviewing;
using Interview.Web.Hiring.Reports;

namespace Interview.Web.Hiring.Interviewing;

/// <summary>Builds the exported tables of scorecards, and of their answers.</summary>
internal static class ScorecardTables
{
    public static ImmutableArray<ExportTable> Build(IReadOnlyList<LiveInterview> interviews) =>
    [
        ExportTable.Of(
            "scorecards",
            "Scorecards",
            from interview in interviews
            from card in interview.Scorecards
            select (Interview: interview, Card: card, Total: card.GetTotal(interview.Items)),
            ("name", "Name", row => row.Interview.Candidate.Name),
            ("date", "Date (UTC)", row => row.Interview.At.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture)),
            ("version", "Version", row => row.Interview.Version),
            ("interviewer", "Interviewer", row => row.Card.By),
            ("points", "Points", row => Math.Round(row.Total.Points, 2)),
            ("pointsPossible", "Points possible", row => row.Total.Possible),
            ("questionsScored", "Questions scored", row => row.Total.Scored),
            ("recommendation", "Recommendation", row => LiveInterviewText.GetLabel(row.Card.Recommendation)),
            ("summary", "Summary", row => row.Card.Summary),
            ("decision", "Decision", row => DecisionLabels.GetLabel(row.Interview.Decision)),
            ("email", "Email", row => row.Interview.Candidate.Email),
            ("set", "Question set", row => row.Interview.Title),
            ("status", "Status", row => LiveInterviewText.GetLabel(row.Interview.Status)),
            ("remarks", "Remarks", row => string.Join(' ', LiveInterviewText.ListCaveats(row.Card))),
            ("aboutTest", "About their test", row => row.Interview.IsAboutTest ? "yes" : "no")),
        ExportTable.Of(
            "answers",
            "Answers",
            from interview in interviews
            from card in interview.Scorecards
            from pair in card.Answers.Zip(interview.Items)
            select (interview.Candidate.Name, interview.Title, card.By, Answer: pair.First, Item: pair.Second),
            ("name", "Name", row => row.Name),
            ("interviewer", "Interviewer", row => row.By),
            ("question", "Question", row => row.Item.Title),
            ("points", "Points", row => row.Answer.GetPoints(row.Item) is { } points ? Math.Round(points, 2) : null),
            ("pointsPossible", "Points possible", row => row.Item.Points),
            ("notes", "Notes", row => row.Answer.Notes),
            ("set", "Question set", row => row.Title)),
    ];
}

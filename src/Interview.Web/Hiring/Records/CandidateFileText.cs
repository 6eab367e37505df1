using Interview.Data.Teams;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Interviews;
using Interview.Data.Teams.Members;
using Interview.Data.Teams.Records;
using Interview.Mocks.Whiteboards;
using Interview.Playback.Formatting;
using Interview.Web.Hiring.Assessing;
using Interview.Web.Hiring.Interviewing;
using Interview.Web.Hiring.Reports;
using Interview.Web.Shared.Controls;
using Line = (string Name, string? Text);

namespace Interview.Web.Hiring.Records;

/// <summary>The text of a candidate's file.</summary>
internal static class CandidateFileText
{
    private const string RedactedMessage = "Left out of this copy, since the team may ask it again.";

    /// <summary>Lists all entries, section by section.</summary>
    public static IEnumerable<CandidateFileEntry> ListEntries(CandidateFile file) =>
    [
        .. BuildSection(file, "The candidate", DescribePerson(file)),
        .. BuildSection(file, "Terms", file.IsInterviewOnly ? [] : DescribeTerms(file)),
        .. BuildSection(file, "Result", file.IsInterviewOnly ? [] : DescribeResult(file)),
        .. file.Answers.SelectMany(
            (answer, place) => BuildSection(file, $"{place + 1}. {answer.Title}", DescribeAnswer(answer))),
        .. BuildSection(
            file, "Recorded events", file.Evidence.Select(
                evidence => (TimeText.FormatDateTime(evidence.At), (string?)EvidenceText.Describe(evidence)))),
        .. file.LiveInterviews.SelectMany(interview => BuildSection(
            file, $"Interview on {TimeText.FormatDateTime(interview.At)}", DescribeInterview(file, interview))),
        .. BuildSection(file, "Comments and decisions", DescribeEvaluations(file)),
        .. BuildSection(file, "Who got the data", DescribeRecipients(file)),
    ];

    private static IEnumerable<CandidateFileEntry> BuildSection(
        CandidateFile file, string part, IEnumerable<Line> lines) => lines
        .Where(line => !string.IsNullOrEmpty(line.Text))
        .Select(line => new CandidateFileEntry(file.Team, file.Terms.Title, part, line.Name, line.Text!));

    private static Line[] DescribePerson(CandidateFile file) =>
    [
        ("Name", file.Name),
        ("Email", file.Email),
        ("Number", $"{file.Number}"),
        ("The team's own ID", file.ExternalId),
        ("Team", file.Team),
        ("Deleted on", TimeText.FormatDateTime(file.Terms.KeepUntil)
            + (file.IsInterviewOnly ? "" : ". Scores stay, without a name or a time.")),
        ("Asked for deletion", file.DeletionAskedAt is { } asked ? TimeText.FormatDateTime(asked) : null),
    ];

    private static Line[] DescribeTerms(CandidateFile file) =>
    [
        ("From the team", file.Terms.Welcome),
        ("Open", $"{TimeText.FormatDateTime(file.Terms.OpensAt)} to {TimeText.FormatDateTime(file.Terms.ClosesAt)}"),
        ("Time limit", PluralText.FormatMinutes(file.Terms.Minutes)),
        ("Extra time", file.ExtraMinutes > 0 ? PluralText.FormatMinutes(file.ExtraMinutes) : "None"),
        ("May use", file.Terms.Help is { } help ? AssessmentHelpText.DescribeAllowedHelp(help) : null),
        ("Recorded", AssessmentText.DescribeRecording(file.Terms)),
        ("Shown afterwards", file.Terms.Shows switch
        {
            CandidateView.Score => "The score",
            CandidateView.Answers => "The score, and later the answers",
            _ => "Only a confirmation",
        }),
        ("Contact", AssessmentHelpText.FormatContact(file.Terms)),
    ];

    private static Line[] DescribeResult(
        CandidateFile file)
    {
        if (file.Time is not { } time)
        {
            return [("State", "Not finished")];
        }

        return
        [
            ("Started", TimeText.FormatDateTime(time.StartedAt)),
            ("Time taken", TimeText.FormatDuration(time.Took)),
            ("Points", file.Score is { } score
                ? FormatPoints(score) + (file.IsFinal ? "" : ", before the last grades")
                : null),
        ];
    }

    private static Line[] DescribeAnswer(CandidateFileAnswer answer) =>
    [
        ("Question", answer.Question?.Text ?? RedactedMessage),
        ("Answer", answer.Answer ?? "None"),
        ("Typed, but not counted", answer.Uncounted),
        ("Correct answer", answer.Question?.Key),
        ("Saved", answer.SavedAt is { } at
            ? $"{TimeText.FormatDate(TimeText.ToLocalDate(at))}, {TimeText.FormatTimeWithSeconds(at)}"
            : null),
        ("Time taken", TimeText.FormatDuration(answer.Took)),
        ("Points", answer.IsLeftOut
            ? "It doesn't count for anyone."
            : answer.Score is { } it ? FormatPoints(it) : null),
        .. answer.Marks.Select((mark, place) => ($"Reviewer {place + 1}", (string?)DescribeGrade(mark))),
    ];

    private static IEnumerable<Line> DescribeInterview(CandidateFile file, LiveInterview interview)
    {
        yield return ("Status", LiveInterviewText.GetLabel(interview.Status));
        if (Whiteboard.Parse(file.Boards.GetValueOrDefault(interview.Id, "")) is { Area: not null } board)
        {
            var arrowLabels = board.Arrows.Where(arrow => arrow.Text.Length > 0)
                .Select(arrow => $"{arrow.From.Name} to {arrow.To.Name}: {arrow.Text}");
            yield return ("Drawing", string.Join('\n', arrowLabels.Prepend(board.Summary)));
        }

        foreach (var card in interview.Scorecards)
        {
            var sum = $"{LiveInterviewText.GetLabel(card.Recommendation)}: {LiveInterviewText.DescribeTotal(interview, card)}";
            yield return ($"Scorecard{FormatByline(card.By)}", $"{sum}\n{card.Summary}");
            yield return ("Remarks", string.Join(' ', LiveInterviewText.ListCaveats(card)));
            foreach (var (answer, item) in card.Answers.Zip(interview.Items))
            {
                yield return (item.Title, $"{LiveInterviewText.DescribePoints(answer, item)}\n{answer.Notes}");
            }
        }
    }

    private static string DescribeGrade(CandidateFileGrade mark) => string.Join('\n', (string[])
    [
        $"Found {mark.Found} of the rubric's {mark.MaxPoints} points.",
        .. mark.Points.Select(point => $"• {point}"),
        mark.Comment ?? "",
    ]).TrimEnd();

    private static Line[] DescribeEvaluations(CandidateFile file)
    {
        if (file.AwaitsDecision)
        {
            return [("Not in this copy", $"Grades, comments, and decisions follow once {file.Team} sends you its decision. "
                + "You can ask for them before that.")];
        }

        return
        [
            .. file.Comments.Select(comment => ("A reviewer's comment", (string?)comment)),
            .. file.Interviews.Select(notes => ("Live interview", (string?)(notes == "" ? "No notes" : notes))),
            .. file.Decisions.Select(entry => (
                TimeText.FormatDateTime(entry.At),
                (string?)$"{DecisionLabels.GetLabel(entry.Decision)}{FormatByline(entry.By)}. Reason: {entry.Reason}")),
            (file.Message is { At: var at } ? $"Sent on {TimeText.FormatDateTime(at)}" : "", file.Message?.Text),
        ];
    }

    private static Line[] DescribeRecipients(CandidateFile file) =>
    [
        ("Members of the team", $"{file.Recipients.Members} can read it."),
        ("The team's own systems", string.Join(", ", file.Recipients.Systems)),
        .. file.Recipients.Acts.Select(
            act => (TimeText.FormatDateTime(act.At), (string?)$"{DescribeDisclosure(act)}{FormatByline(act.By)}.")),
    ];

    private static string DescribeDisclosure(AuditEntry act) => (act.Act, act.Detail) switch
    {
        (TeamAction.SharedReport, var days) =>
            $"A link to names and scores was created for {days} {(days == "1" ? "day" : "days")}",
        (TeamAction.DownloadedFile, _) => "This file was downloaded",
        (_, nameof(Download.Table)) => "The points were downloaded without names",
        (_, nameof(Download.Log)) => "The audit log was downloaded",
        _ => "Names and scores were downloaded",
    };

    private static string FormatByline(string? member) => member is null ? "" : $", by {member}";

    private static string FormatPoints((double Points, double Highest) score) =>
        $"{ScoreFormatter.Format(score.Points)} of {ScoreFormatter.Format(score.Highest)}";
}

/// <summary>An entry in a candidate's file.</summary>
internal sealed record CandidateFileEntry(string Team, string Assessment, string Part, string Name, string Text);

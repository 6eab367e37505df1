using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Records;
using Interview.Data.Hiring.Reports;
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
    public static IEnumerable<CandidateFileEntry> ListEntries(CandidateFile file)
    {
        var entries = new List<CandidateFileEntry>();
        AddSection("The candidate", DescribePerson(file));
        if (!file.IsInterviewOnly)
        {
            AddSection("Terms", DescribeTerms(file));
            AddSection("Result", DescribeResult(file));
        }

        foreach (var (index, answer) in file.Answers.Index())
        {
            AddSection($"{index + 1}. {answer.Title}", DescribeAnswer(answer));
        }

        AddSection("Recorded events", DescribeEvidence(file));
        foreach (var (interview, decisions, message) in file.LiveInterviews)
        {
            AddSection(
                $"Interview on {TimeText.FormatDateTime(interview.At)}",
                DescribeInterview(file, interview).Concat(DescribeDecisions(decisions, message)));
        }

        foreach (var (index, work) in file.FrozenInterviews.Index())
        {
            AddSection($"Whiteboard interview {index + 1}", DescribeWork(work));
        }

        AddSection(
            "Comments and decisions",
            DescribeEvaluations(file).Concat(DescribeDecisions(file.Decisions, file.Message)));
        AddSection("Who got the data", DescribeRecipients(file));
        return entries;

        void AddSection(string part, IEnumerable<Line> lines) => entries.AddRange(BuildSection(file, part, lines));
    }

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
        ("Deleted on", DescribeDeletion(file)),
        ("Asked for deletion", file.DeletionAskedAt is { } asked ? TimeText.FormatDateTime(asked) : null),
    ];

    private static string DescribeDeletion(CandidateFile file)
    {
        var date = TimeText.FormatDateTime(file.Terms.KeepUntil);
        return file.IsInterviewOnly ? date : $"{date}. Scores stay, without a name or a time.";
    }

    private static Line[] DescribeTerms(CandidateFile file) =>
    [
        ("From the team", file.Terms.Welcome),
        ("Open", $"{TimeText.FormatDateTime(file.Terms.OpensAt)} to {TimeText.FormatDateTime(file.Terms.ClosesAt)}"),
        ("Time limit", Numbers.Pluralize(file.Terms.Minutes, "minute")),
        ("Extra time", file.ExtraMinutes > 0 ? Numbers.Pluralize(file.ExtraMinutes, "minute") : "None"),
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

    private static IEnumerable<Line> DescribeResult(CandidateFile file)
    {
        if (file.Time is not { } time)
        {
            yield return ("State", "Not finished");
            yield break;
        }

        yield return ("Started", TimeText.FormatDateTime(time.StartedAt));
        yield return ("Time taken", TimeText.FormatDuration(time.Took));
        if (file.Score is { } score)
        {
            var points = FormatPoints(score);
            yield return ("Points", file.IsFinal ? points : $"{points}, before the last grades");
        }
    }

    private static IEnumerable<Line> DescribeAnswer(CandidateFileAnswer answer)
    {
        yield return ("Question", answer.Question?.Text ?? RedactedMessage);
        yield return ("Answer", answer.Answer ?? "None");
        yield return ("Typed, but not counted", answer.Uncounted);
        yield return ("Correct answer", answer.Question?.Key);
        if (answer.SavedAt is { } savedAt)
        {
            var date = TimeText.FormatDate(TimeText.ToLocalDate(savedAt));
            yield return ("Saved", $"{date}, {TimeText.FormatTimeWithSeconds(savedAt)}");
        }

        yield return ("Time taken", TimeText.FormatDuration(answer.Took));
        if (answer.IsLeftOut)
        {
            yield return ("Points", "It doesn't count for anyone.");
        }
        else if (answer.Score is { } score)
        {
            yield return ("Points", FormatPoints(score));
        }

        foreach (var (index, grade) in answer.Grades.Index())
        {
            yield return ($"Reviewer {index + 1}", DescribeGrade(grade));
        }
    }

    private static IEnumerable<Line> DescribeEvidence(CandidateFile file)
    {
        foreach (var evidence in file.Evidence)
        {
            yield return (TimeText.FormatDateTime(evidence.At), EvidenceText.Describe(evidence));
        }
    }

    private static IEnumerable<Line> DescribeInterview(CandidateFile file, LiveInterview interview)
    {
        yield return ("Status", LiveInterviewText.GetLabel(interview.Status));
        yield return DescribeDrawing(file.Boards.GetValueOrDefault(interview.Id, ""));
        foreach (var card in interview.Scorecards)
        {
            var recommendation = LiveInterviewText.GetLabel(card.Recommendation);
            var total = LiveInterviewText.DescribeTotal(interview, card);
            yield return ($"Scorecard{FormatByline(card.By)}", $"{recommendation}: {total}\n{card.Summary}");
            yield return ("Remarks", string.Join(' ', LiveInterviewText.ListCaveats(card)));
            foreach (var (answer, item) in card.Answers.Zip(interview.Items))
            {
                yield return (item.Title, $"{LiveInterviewText.DescribePoints(answer, item)}\n{answer.Notes}");
            }
        }
    }

    private static IEnumerable<Line> DescribeWork(CandidateFileWork work) =>
        [.. work.Text.Select(line => (line.Label, (string?)line.Text)), .. work.Drawings.Select(DescribeDrawing)];

    private static Line DescribeDrawing(string drawing)
    {
        var board = Whiteboard.Parse(drawing);
        var arrowLabels = board.Arrows.Where(arrow => arrow.Text.Length > 0)
            .Select(arrow => $"{arrow.From.Name} to {arrow.To.Name}: {arrow.Text}");
        return ("Drawing", board.Area is null ? null : string.Join('\n', arrowLabels.Prepend(board.Summary)));
    }

    private static string DescribeGrade(CandidateFileGrade grade)
    {
        string[] lines =
        [
            $"Found {grade.Found} of the rubric's {grade.MaxPoints} points.",
            .. grade.Points.Select(point => $"• {point}"),
            grade.Comment ?? "",
        ];
        return string.Join('\n', lines).TrimEnd();
    }

    private static IEnumerable<Line> DescribeEvaluations(CandidateFile file)
    {
        if (file.AwaitsDecision)
        {
            var notice = $"Grades, comments, and decisions follow once {file.Team} sends you its decision. "
                + "You can ask for them before that.";
            yield return ("Not in this copy", notice);
            yield break;
        }

        foreach (var comment in file.Comments)
        {
            yield return ("A reviewer's comment", comment);
        }

        foreach (var notes in file.Interviews)
        {
            yield return ("Live interview", notes == "" ? "No notes" : notes);
        }
    }

    private static IEnumerable<Line> DescribeDecisions(
        IEnumerable<DecisionEntry> decisions, (DateTimeOffset At, string? Text)? sent)
    {
        foreach (var entry in decisions)
        {
            var text = $"{DecisionLabels.GetLabel(entry.Decision)}{FormatByline(entry.By)}. Reason: {entry.Reason}";
            yield return (TimeText.FormatDateTime(entry.At), text);
        }

        if (sent is { } message)
        {
            yield return ($"Sent on {TimeText.FormatDateTime(message.At)}", message.Text);
        }
    }

    private static IEnumerable<Line> DescribeRecipients(CandidateFile file)
    {
        yield return ("Members of the team", $"{file.Recipients.Members} can read it.");
        yield return ("The team's own systems", string.Join(", ", file.Recipients.Systems));
        foreach (var entry in file.Recipients.Entries)
        {
            yield return (TimeText.FormatDateTime(entry.At), $"{DescribeDisclosure(entry)}{FormatByline(entry.By)}.");
        }
    }

    private static string DescribeDisclosure(AuditEntry entry) => (entry.Action, entry.Detail) switch
    {
        (TeamAction.SharedReport, "1") => "A link to names and scores was created for 1 day",
        (TeamAction.SharedReport, var days) => $"A link to names and scores was created for {days} days",
        (TeamAction.DownloadedFile, _) => "This file was downloaded",
        (_, nameof(Download.Table)) => "The points were downloaded without names",
        (_, nameof(Download.Log)) => "The audit log was downloaded",
        (_, nameof(Download.Candidates)) => "A list of candidates was downloaded",
        _ => "Names and scores were downloaded",
    };

    private static string FormatByline(string? member) => member is null ? "" : $", by {member}";

    private static string FormatPoints((double Points, double Highest) score) =>
        $"{ScoreFormatter.Format(score.Points)} of {ScoreFormatter.Format(score.Highest)}";
}

/// <summary>An entry in a candidate's file.</summary>
internal sealed record CandidateFileEntry(string Team, string Assessment, string Part, string Name, string Text);

using System.Collections.Immutable;
using Interview.Data.Hiring.Interviewing;
using Interview.Mocks.Reports;
using Interview.Mocks.Sessions;
using Interview.Questions;
using Interview.Questions.Mocks;

namespace Interview.Data.Upgrades.CandidateRooms;

/// <summary>Builds the report that a team saw for a room. Only the interviewer's grades count.</summary>
internal sealed class RoomReport(StoredRoom room, MockInterview mock, QuestionBank bank)
{
    /// <summary>If more stages than this are tied, none stands out.</summary>
    private const int MaxNamedStages = 2;

    /// <summary>Adds the grades and the conversation to a room's frozen documents.</summary>
    public FrozenResult AddTo(FrozenResult documents)
    {
        if (room.Find("Started") is null)
        {
            return documents with { Report = documents.Report with { Title = mock.Title } };
        }

        ImmutableArray<FrozenStageScore> scores = [.. mock.Stages.Select(ComputeScore)];
        FrozenSection[] sections =
        [
            new("Summary", Score: "", [.. Summarize(scores)]),
            new("The design under load", Score: "", [.. RoomTranscript.ListDesignRuns(room)]),
            .. scores.Select(DescribeStage),
            .. documents.Report.Sections,
            .. new RoomTranscript(room, mock, bank.Scripts.GetScript(mock)).ListSections(),
        ];
        var report = new FrozenReport(
            mock.Title, GetHeadline(scores), [.. sections.Where(section => !section.Lines.IsEmpty)]);

        // An abandoned interview is no result, so downloads and shared rankings leave it out.
        return documents with { Report = report, Stages = room.Find("Ended") is null ? [] : scores };
    }

    private static string FormatDuration(TimeSpan time) => time switch
    {
        { TotalMinutes: < 1 } => $"{time.Seconds} s",
        { TotalHours: < 1 } => $"{time.Minutes} min {time.Seconds} s",
        _ => $"{(int)time.TotalHours} h {time.Minutes} min",
    };

    private static double GetShare(FrozenStageScore score) => (double)score.Met / score.Graded;

    private static string NameStages(List<FrozenStageScore> scores, double share)
    {
        var names = scores.Where(score => GetShare(score) == share)
            .Select(score => $"{score.Title} ({score.Met} of {score.Graded})")
            .ToList();
        return names.Count <= MaxNamedStages ? string.Join(" and ", names) : "";
    }

    /// <summary>The latest grade of a point counts. It's <c>met</c> or <c>missed</c>, and can cite a quote.</summary>
    private FrozenLine GradePoint(int stage, int index)
    {
        var text = mock.Stages[stage].Rubric[index].Plain;
        var grade = room.List("Marked")
            .LastOrDefault(entry => entry.By == "Interviewer" && entry.Position == (stage, index));
        var words = grade?.Tail.Split(' ', 2) ?? [];
        var quote = words.ElementAtOrDefault(1) ?? "";
        return words.FirstOrDefault() switch
        {
            "met" => new FrozenLine("Met", text, quote),
            "missed" => new FrozenLine("Missed", text, quote),
            _ => new FrozenLine("Not graded", text),
        };
    }

    private List<FrozenLine> GradePoints(int stage) =>
        [.. mock.Stages[stage].Rubric.Select((_, index) => GradePoint(stage, index))];

    private FrozenStageScore ComputeScore(MockStage stage, int index)
    {
        var points = GradePoints(index);
        var met = points.Count(point => point.Label == "Met");
        return new FrozenStageScore(stage.Name, stage.Title, met, met + points.Count(point => point.Label == "Missed"));
    }

    private string GetHeadline(ImmutableArray<FrozenStageScore> scores)
    {
        var graded = scores.Sum(score => score.Graded);
        if (graded == 0)
        {
            return "Not graded";
        }

        var unit = graded == mock.Stages.Sum(stage => stage.Rubric.Length) ? "points" : "graded points";
        return $"{scores.Sum(score => score.Met)} of {graded} {unit}";
    }

    private IEnumerable<FrozenLine> Summarize(ImmutableArray<FrozenStageScore> scores)
    {
        var complete = scores
            .Where((score, index) => score.Graded > 0 && score.Graded == mock.Stages[index].Rubric.Length)
            .ToList();
        var shares = complete.Select(GetShare).Distinct().ToList();
        var lines = new List<FrozenLine>();
        if (shares.Count > 1)
        {
            lines.Add(new FrozenLine("Strongest", NameStages(complete, shares.Max())));
            lines.Add(new FrozenLine("Weakest", NameStages(complete, shares.Min())));
        }

        var level = room.Session.Level == InterviewLevel.Mid ? "Mid-level" : $"{room.Session.Level}";
        lines.Add(new FrozenLine("Level", level));
        lines.Add(new FrozenLine("Time", $"{FormatDuration(room.Events[^1].Elapsed)} of {room.Session.Minutes} min"));
        return lines.Where(line => line.Text.Length > 0);
    }

    private FrozenSection DescribeStage(FrozenStageScore score, int stage)
    {
        List<FrozenLine> lines = [new("Time", DescribeTime(stage)), .. GradePoints(stage)];
        if (stage == mock.Stages.Length - 1)
        {
            lines.AddRange(new RoomDrills(room, mock, bank).ListLines());
        }

        lines.AddRange(ListBrokenClaims(stage));
        return new FrozenSection(score.Title, score.Graded == 0 ? "" : score.Text, [.. lines]);
    }

    private string DescribeTime(int stage)
    {
        var ticks = room.Events.Zip(room.Events.Skip(1))
            .Where(pair => pair.First.Stage == stage)
            .Sum(pair => (pair.Second.Elapsed - pair.First.Elapsed).Ticks);
        if (ticks <= 0)
        {
            return "Not reached";
        }

        var planned = Math.Round((double)mock.Stages[stage].Minutes * room.Session.Minutes / mock.Minutes);
        return $"{FormatDuration(TimeSpan.FromTicks(ticks))}, planned {(int)planned} min";
    }

    /// <summary>A claim's event ends with the run that broke it, or with a dash.</summary>
    private IEnumerable<FrozenLine> ListBrokenClaims(int stage) =>
        from entry in room.List("Claimed")
        where entry.Stage == stage && !entry.Text.EndsWith(" -", StringComparison.Ordinal)
        let claim = bank.Claims.FirstOrDefault(claim => claim.Id == entry.Head.Split('?')[0])
        select new FrozenLine("This claim broke", claim?.Says ?? entry.Head);
}

using Interview.Data.Upgrades.FrozenReports.Grading;
using Interview.Mocks.Conversation;
using Interview.Mocks.Reports;
using Interview.Mocks.Sessions;
using Interview.Questions.Mocks;

namespace Interview.Data.Upgrades.FrozenReports;

/// <summary>Writes each stage's time, points, and drills.</summary>
/// <param name="review">The rules' grades, or null if the participants graded the session.</param>
internal sealed class StageSections(OldMock oldMock, MockReview? review)
{
    private readonly MockGrades _grades = MockGrades.Of(oldMock.Session.Events);
    private readonly MockTimes _times = MockTimes.Compute(oldMock.Session, oldMock.Session.Events[^1].At);

    /// <summary>A model once graded solo mocks, before they had remarks. A partner's leaving adds one.</summary>
    private bool IsGradedByModel =>
        oldMock.Session.IsAlone && oldMock.Events.All(mockEvent => mockEvent.Kind != MockEventKind.Remarked);

    public IEnumerable<FrozenSection> List() => ListGraded().Select(Describe);

    /// <summary>Lists the stages with the participants' grades.</summary>
    public IEnumerable<ReportedStage> ListGraded() => oldMock.Mock.Stages.Select((stage, number) => new ReportedStage(
        stage,
        BeganAt: null,
        _times.Stages.GetValueOrDefault(number),
        StageDurations.GetPlanned(oldMock.Mock, oldMock.Session, stage),
        [.. stage.Rubric.Select((_, index) => ReadGrades(new MockPlace(number, index)))],
        Drills: [],
        Broken: []));

    /// <summary>Lists what each participant decided about a point.</summary>
    public IEnumerable<FrozenLine> DescribeGrades(ReportedPoint point)
    {
        if (point.Candidate is { } isClaimed)
        {
            yield return new FrozenLine($"{FormatGrade(isClaimed)} (Candidate)", point.Text.Plain);
        }

        if (point.Interviewer is { } isMet)
        {
            var grader = IsGradedByModel ? "AI" : "Interviewer";
            yield return new FrozenLine($"{FormatGrade(isMet)} ({grader})", point.Text.Plain, point.Evidence);
        }
    }

    private static string FormatGrade(bool isMet) => isMet ? "Met" : "Missed";

    private ReportedPoint ReadGrades(MockPlace place) => new(
        place,
        oldMock.Mock.FindPoint(place)!,
        _grades.GetGrade(MockRole.Candidate, place),
        _grades.GetGrade(MockRole.Interviewer, place),
        _grades.GetEvidence(MockRole.Interviewer, place),
        Found: null)
    {
        EffectiveGrade = _grades.GetGrade(MockRole.Interviewer, place) ?? _grades.GetGrade(MockRole.Candidate, place),
    };

    private FrozenSection Describe(ReportedStage stage, int number)
    {
        var lines = stage.Points.SelectMany(DescribePoint).ToList();
        if (number == oldMock.LastStage)
        {
            lines.AddRange(stage.Stage.Prompts.SelectMany(DescribeDrill));
        }

        // The app didn't see how long an assistant's stages took.
        if (oldMock.IsAssistantLed)
        {
            return new FrozenSection(stage.Stage.Title, Score: "", [.. lines]);
        }

        var time = $"{stage.Taken.TotalMinutes:0} of {stage.Planned.TotalMinutes:0} min";
        lines.Add(new FrozenLine("Time", stage.Taken == TimeSpan.Zero ? "Not reached" : time));
        var points = review?.ComputeScore(number) ?? stage.Graded;
        var score = points.Count > 0 ? $"{ReportVerdict.FormatScore(points)} points" : "";
        return new FrozenSection(stage.Stage.Title, score, [.. lines]);
    }

    private IEnumerable<FrozenLine> DescribePoint(ReportedPoint point)
    {
        if (review is null)
        {
            return DescribeGrades(point).DefaultIfEmpty(new FrozenLine("Not graded", point.Text.Plain));
        }

        if (review.Points.FirstOrDefault(graded => graded.Place == point.Place) is { } graded)
        {
            return [new FrozenLine(DescribeGrade(graded), point.Text.Plain, graded.Proof?.Quote ?? "")];
        }

        // The drills that a solo mock didn't run are kept for the next session.
        if (point.Place.Stage == oldMock.LastStage)
        {
            return [];
        }

        var label = point.Place.Stage == 0 || oldMock.IsAssistantLed ? "Not graded" : "Not asked";
        return [new FrozenLine(label, point.Text.Plain)];
    }

    private string DescribeGrade(GradedPoint point)
    {
        var isFinal = point.IsTested || point.IsCorrected || oldMock.IsLegacy;
        var grade = point.Score switch
        {
            1 => "Met",
            0 when isFinal => "Missed",
            0 => "Open",
            _ => "Half",
        };
        return point switch
        {
            { IsTested: true } => $"{grade} (Tested)",
            { IsCorrected: true } => $"{grade} (Self-assessed)",
            { Proof.By: EvidenceSource.Model } => $"{grade} (By the AI)",
            _ => grade,
        };
    }

    private IEnumerable<FrozenLine> DescribeDrill(MockPrompt prompt, int number)
    {
        var place = new MockPlace(oldMock.LastStage, number);
        var prediction = string.Join('\n', ListPredictions(place));
        var hasShownPrediction = prediction.Length > 0 && (oldMock.HasEarlierRules || !oldMock.Session.IsAlone);
        if (!hasShownPrediction && !oldMock.Session.WasAnswered(place))
        {
            yield break;
        }

        yield return new FrozenLine("The drill", prompt.Question.Trim('"'));
        if (review?.Drills.FirstOrDefault(graded => graded.Number == number) is { } drill)
        {
            yield return new FrozenLine(FormatGrade(drill.Cause is not null), "Cause");
            yield return new FrozenLine(FormatGrade(drill.Fix is not null), "Fix");
            yield return new FrozenLine(FormatGrade(drill.Price is not null), "Price");
        }
        else if (oldMock.IsLegacy && LegacyFixRuns.IsFixed(oldMock, place) is { } isFixed)
        {
            yield return new FrozenLine("Result", isFixed ? "Repaired" : "Not repaired");
        }

        if (prediction.Length > 0)
        {
            yield return new FrozenLine("Predicted", prediction);
        }

        yield return new FrozenLine("What happens", prompt.Answer?.Plain ?? "");
        if (FixChoice.ListForDrill(oldMock.Current, number) is [var fix, ..])
        {
            yield return new FrozenLine("First choice of fix", $"{fix.Text}. {fix.Outcome} {fix.Option?.Why}");
        }
    }

    private IEnumerable<string> ListPredictions(MockPlace drill)
    {
        return oldMock.Lines
            .Where(line => !line.IsRemark && (IsReply(line) || IsPrediction(line)))
            .Select(line => line.Words);

        bool IsReply(OldLine line) =>
            line.IsCandidates && line.RepliesTo?.Cue == new OldCue(OldCueKind.Curveball, drill.Number);

        // A prediction's text starts with its drill's place and a space.
        bool IsPrediction(OldLine line) =>
            line.Event.Kind == MockEventKind.Predicted && MockPlace.Read(line.Event.Text.Split(' ')[0]) == drill;
    }
}

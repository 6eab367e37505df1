using System.Collections.Immutable;
using Interview.Data.Upgrades.FrozenReports.Estimates;
using Interview.Mocks.Sessions;
using Interview.Questions.Scripts;

namespace Interview.Data.Upgrades.FrozenReports.Grading;

/// <summary>Grades a solo conversation from data format 6 or earlier, by its tests and its stored review.</summary>
internal sealed class MockGrader
{
    /// <summary>Under the earlier rules, this many deep dives count even if they weren't asked.</summary>
    private const int EarlierMinDives = 2;

    private readonly OldMock _oldMock;
    private readonly RuleFindings _findings;
    private readonly OldReviewLog _log;
    private readonly ImmutableArray<TestedAnswer> _drillTests;

    private MockGrader(OldMock oldMock, OldReviewLog log)
    {
        _oldMock = oldMock;
        _findings = RuleFindings.Collect(oldMock);
        _log = log;
        _drillTests = [.. TestedAnswer.ListForDrills(oldMock)];
    }

    public static MockReview Grade(OldMock oldMock, OldReviewLog log) =>
        oldMock.IsAssistantLed ? AssistantMarks.ToReview(oldMock, log) : new MockGrader(oldMock, log).BuildReview();

    public static IEnumerable<OldLine> ListAnswers(OldMock oldMock, int dive) => oldMock.Lines
        .Where(line => line is { IsCandidates: true, IsRemark: false, Words.Length: > 0 } && line.Dive == dive);

    private MockReview BuildReview()
    {
        var dives = ListDivesToGrade().ToList();
        ImmutableArray<GradedPoint> points =
            [.. _oldMock.Script.Points.Where(point => Counts(point, dives)).Select(GradePoint)];
        return new MockReview(
            points,
            [.. _oldMock.Script.Flags.Select(GradeFlag).OfType<GradedFlag>()],
            [.. dives.Select(GradeDive)],
            _oldMock.IsLegacy ? LegacyGrader.GradeDrills(_oldMock, _findings, points) : [])
        {
            Tests = _oldMock.IsLegacy ? [] : [.. ListEstimateTests(points), .. _drillTests],
        };
    }

    private IEnumerable<int> ListDivesToGrade()
    {
        var asked = _oldMock.ListAsked(OldCueKind.Dive);
        var minimum = _oldMock.HasEarlierRules ? EarlierMinDives : 0;
        return asked.Union(Enumerable.Range(0, _oldMock.Script.Dives.Length))
            .Take(Math.Max(asked.Count, minimum))
            .Order();
    }

    /// <summary>
    /// Whether a point is graded. Only what was asked counts, and Clarify points don't. Of the drill points, the
    /// fix is tested, and only the cost is left for the candidate to assess.
    /// </summary>
    private bool Counts(RubricPoint point, List<int> dives)
    {
        if (_oldMock.HasEarlierRules)
        {
            return _oldMock.Session.Level != InterviewLevel.Mid || point.Dive is null
                || dives.Contains(point.Dive.Value);
        }

        return point switch
        {
            { Dive: { } dive } => dives.Contains(dive),
            { Drills: DrillPart.Fix } => _drillTests.Any(IsNewFix),
            { Drills: DrillPart.Price } => _oldMock.GetLines(OldCueKind.Price).Any(),
            { Stage: > 0 } =>
                point.Stage < _oldMock.LastStage && _oldMock.HasCue(new OldCue(OldCueKind.Stage, point.Stage)),
            _ => false,
        };
    }

    private static bool IsNewFix(TestedAnswer test) => test is { Kind: TestKind.Fix, IsRepeat: false };

    private GradedPoint GradePoint(RubricPoint point)
    {
        var place = MockPlace.Of(point);
        var correction = _log.FindCorrection($"{place}");
        var unheard = _oldMock.Keys.FindText(point, "unheard") ?? $"the point “{point.Text.TrimEnd('.')}”";
        var lack = $"by your own review, you left out {unheard}";
        var graded = new GradedPoint(place, correction?.Claim, IsCorrected: correction is not null, lack, point.Read)
        {
            Suggestion = _log.Model?.Marks.GetValueOrDefault($"{place}")
                ?? GradeEvidence.From(_findings.Points.GetValueOrDefault(place)),
        };
        if (_oldMock.IsLegacy)
        {
            return LegacyGrader.GradePoint(_oldMock, point, graded);
        }

        if (ApplyTest(point, graded) is { } tested)
        {
            return tested;
        }

        var isWeighed = point.Stage > 0;
        var isPending = isWeighed && correction is null && _log.Result is null;
        return graded with { IsWeighed = isWeighed, IsPending = isPending };
    }

    /// <summary>Grades a point by a test, or returns null if the candidate has to assess it.</summary>
    private GradedPoint? ApplyTest(RubricPoint point, GradedPoint graded)
    {
        var fixes = _drillTests.Where(IsNewFix).ToList();
        if (point.Drills == DrillPart.Fix && fixes.Count > 0)
        {
            var isMet = fixes.Count(test => test.IsPassed) * 2 >= fixes.Count;
            var proof = isMet ? new GradeEvidence(Line: null, Quote: "", IsHelped: false, EvidenceSource.Rules) : null;
            return graded with { Proof = proof, IsTested = true };
        }

        var estimates = RuleFindings.FindEstimates(_oldMock, point);
        if (estimates is null)
        {
            return null;
        }

        return graded with { Proof = GradeEvidence.From(estimates), IsTested = true };
    }

    /// <summary>Numbers that the app couldn't interpret, but the candidate confirmed, are only self-assessed.</summary>
    private bool IsUnreadableEstimate(RubricPoint point, GradedPoint graded) =>
        graded is { IsTested: false, Proof.Quote: var quote }
        && !StatedNumber.FindAll(quote).IsEmpty
        && point.Numbers.All(number => EstimateChecker.FindIncorrect(_oldMock, number) is null);

    private IEnumerable<TestedAnswer> ListEstimateTests(ImmutableArray<GradedPoint> points) =>
        from point in _oldMock.Script.Points
        join graded in points on MockPlace.Of(point) equals graded.Place
        where !point.Numbers.IsEmpty && !IsUnreadableEstimate(point, graded)
        select new TestedAnswer(
            TestKind.Estimate,
            point.Text,
            IsPassed: graded.IsTested,
            graded.IsTested ? "The numbers are in the right range." : "I didn't find numbers in the right range.",
            _oldMock.IsRepeated(),
            point.Read);

    private GradedFlag? GradeFlag(RedFlag flag, int number)
    {
        var id = GradeEvidence.FormatFlagId(number);
        var correction = _log.FindCorrection(id);
        var proof = GradeEvidence.From(_findings.OpenFlags.FirstOrDefault(open => open.Number == number)?.Said)
            ?? correction?.Claim ?? _log.Model?.Marks.GetValueOrDefault(id);
        if (proof is null)
        {
            return null;
        }

        var lack = OldMock.DescribeFlag(flag);
        return new GradedFlag(id, proof, IsRemoved: correction is { Claim: null }, lack, flag.Read)
        {
            IsPending = correction is null && !_oldMock.IsLegacy,
        };
    }

    private GradedDive GradeDive(int dive)
    {
        var answer = string.Join(' ', ListAnswers(_oldMock, dive).Select(line => line.Words));
        var pick = _log.FindPick(dive);
        return new GradedDive(dive)
        {
            CanPick = GradeEvidence.IsLongEnough(answer),
            Pick = pick?.Level,
            Picks = pick?.Levels ?? [],
            Depth = pick?.Level ?? GradedDive.None,
        };
    }
}

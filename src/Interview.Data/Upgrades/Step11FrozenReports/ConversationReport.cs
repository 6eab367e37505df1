using System.Collections.Immutable;
using Interview.Data.Upgrades.FrozenReports.Grading;
using Interview.Mocks.Reports;
using Interview.Mocks.Sessions;
using Interview.Mocks.Verdicts;

namespace Interview.Data.Upgrades.FrozenReports;

/// <summary>Writes the report of a conversation, which either the rules or its participants graded.</summary>
internal sealed class ConversationReport(OldMock oldMock)
{
    private readonly OldReviewLog _log = new(oldMock.Events);

    public FrozenReport Write()
    {
        var isGradedByRules = oldMock.Session.IsAlone
            && !oldMock.Events.Any(mockEvent => mockEvent.Kind == MockEventKind.Marked);
        var verdict = isGradedByRules ? MockVerdict.Load(oldMock, _log) : null;
        var stages = new StageSections(oldMock, verdict?.Review);
        var (headline, results) = verdict is null ? DescribeGrades(stages) : DescribeVerdict(verdict);
        var sections = results.Concat(stages.List()).Concat(new TranscriptSections(oldMock).List());
        return new FrozenReport(oldMock.Mock.Title, headline, [.. sections.Where(section => !section.Lines.IsEmpty)]);
    }

    private static FrozenSection CreateSection(string title, IEnumerable<FrozenLine> lines) =>
        new(title, Score: "", [.. lines]);

    private static FrozenLine CreateSentence(string text) => new(Label: "", text);

    private static string ToSentence(string clause) => $"{char.ToUpperInvariant(clause[0])}{clause[1..]}.";

    private static FrozenLine DescribeTest(TestedAnswer test)
    {
        var outcome = test.IsPassed ? "passed" : "not passed";
        var repeat = test.IsRepeat ? " (repeat)" : "";
        return new FrozenLine($"{test.Kind} {outcome}{repeat}", $"{test.Subject}\n{test.Detail}");
    }

    private static IEnumerable<FrozenLine> DescribeHiringDecision(MockVerdict verdict)
    {
        if (verdict.Headline.Length == 0)
        {
            yield break;
        }

        yield return CreateSentence(string.Join(' ', verdict.Reasons.Select(ToSentence).Prepend(verdict.Headline)));
        foreach (var (isMet, name, result, requirement) in verdict.Criteria)
        {
            yield return new FrozenLine(name, $"{result} ({(isMet ? "met" : "missed")}). {requirement}");
        }

        yield return CreateSentence(
            "The app no longer gives such verdicts, because it can't judge a candidate's words.");
    }

    private (string Headline, FrozenSection[] Results) DescribeGrades(StageSections stages)
    {
        var report = new MockReport(
            oldMock.Mock,
            oldMock.Session,
            Taken: default,
            [.. stages.ListGraded()],
            ImmutableDictionary<MockDocument, DocumentText>.Empty);
        var (headline, basis) = ReportVerdict.Compute(report);
        if (report.Graded.Count == 0)
        {
            return ("Not graded", []);
        }

        return (headline, basis.Length > 0 ? [CreateSection("Summary", [CreateSentence(basis)])] : []);
    }

    private (string Headline, FrozenSection[] Results) DescribeVerdict(MockVerdict verdict)
    {
        var review = verdict.Review;
        var headline = review switch
        {
            { Tests.IsEmpty: true } => "Nothing was tested",
            { Tested.Count: 0 } => "Nothing new was tested",
            _ => $"{ReportVerdict.FormatScore(review.Tested)} tests passed",
        };
        var flags = review.Flags.Where(flag => flag.Counts)
            .Select(flag => new FrozenLine("Red flag", $"{flag.Lack}.", flag.Proof.Quote));
        FrozenSection[] results =
        [
            CreateSection("Summary", ListFindings(verdict).Select(CreateSentence)),
            CreateSection("What was tested", review.Tests.Select(DescribeTest)),
            CreateSection("Work on this next", verdict.Next.Select(DescribeNextStep)) with { IsPrivate = true },
            CreateSection("Red flags", flags),
            .. review.Dives.Select(DescribeDive),
            CreateSection("The verdict of an earlier version", DescribeHiringDecision(verdict)),
        ];
        return (headline, results);
    }

    private IEnumerable<string> ListFindings(MockVerdict verdict)
    {
        if (oldMock.HasFailedRun)
        {
            yield return "The drawing failed its last run.";
        }

        if (verdict.IsReviewed && !oldMock.IsAssistantLed && verdict.Review.SelfAssessed is { Count: > 0 } points)
        {
            yield return $"Self-assessed: {ReportVerdict.FormatScore(points)} points.";
        }

        foreach (var overrun in verdict.Overruns)
        {
            yield return overrun;
        }

        if (oldMock.IsLegacy)
        {
            yield return "This mock is from an earlier version, which counted points by matching phrases.";
        }

        if (oldMock.IsAssistantLed)
        {
            yield return "An AI assistant graded the points. Its quotes are unverified: the app didn't see its chat.";
        }
    }

    private FrozenLine DescribeNextStep(MockNextStep step)
    {
        var mock = oldMock.Mock;
        var stage = mock.Stages.FirstOrDefault(stage => StageIds.GetQuestionId(mock, stage) == step.Subject);
        var subject = stage?.Title ?? oldMock.Current.Bank.FindTopic(step.Subject)?.Title;
        return new FrozenLine(subject ?? "", ToSentence(step.Why));
    }

    private FrozenSection DescribeDive(GradedDive dive)
    {
        var prompt = oldMock.Mock.Stages[oldMock.DiveStage].Prompts[dive.Number];
        var lines = MockGrader.ListAnswers(oldMock, dive.Number)
            .Select(line => new FrozenLine("Answer", line.Words))
            .ToList();
        var suggested = _log.Model?.Dives.FirstOrDefault(pick => pick.Dive == dive.Number);
        if (oldMock.IsAssistantLed && suggested?.Proof is { } proof)
        {
            lines.Add(new FrozenLine("Answer", proof.Quote));
        }

        foreach (var (index, level) in prompt.Levels.Index())
        {
            var mark = dive.IsMarked(index) ? "checked" : "not checked";
            lines.Add(new FrozenLine($"{level.Level}, {mark}", level.Answer.Plain));
        }

        return CreateSection($"Defend: {prompt.Question.Trim('"')}", lines);
    }
}

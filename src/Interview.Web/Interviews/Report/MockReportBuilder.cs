using System.Collections.Immutable;
using Interview.Data.Mocks;
using Interview.Mocks.Conversation;
using Interview.Mocks.Reports;
using Interview.Mocks.Runs;
using Interview.Mocks.Sessions;
using Interview.Questions;
using Interview.Questions.Mocks;

namespace Interview.Web.Interviews.Report;

/// <summary>Builds a mock interview's report.</summary>
internal sealed class MockReportBuilder(
    MockDocuments documents, QuestionBank bank, MockAnalysisCache analyses, TimeProvider time)
{
    /// <summary>The report of an interview; null if there is none, or for a timed exercise.</summary>
    /// <param name="session">The session, with only the details that the viewer may see.</param>
    public async Task<MockReport?> Build(MockSession? session, CancellationToken cancel)
    {
        if (session is null)
        {
            return null;
        }

        var texts = await documents.Load(session, cancel: cancel);
        var state = MockState.Of(bank, session, texts);
        if (state is null)
        {
            return null;
        }

        var isInBank = bank.Mocks.Any(mock => mock.Slug == session.Mock);

        // A frozen report has its own grades, and steps have none unless a conversation came before them.
        if (session.FrozenReport is not null || (session.HasSteps && !state.GetLines(CueKind.Stage).Any()))
        {
            return new(
                state.Mock, session, Taken: default, Stages: [], texts)
            { MockState = state, IsInBank = isInBank };
        }

        return BuildGradedReport(state, texts) with { MockState = state, IsInBank = isInBank };
    }

    private MockReport BuildGradedReport(MockState state, IReadOnlyDictionary<MockDocument, DocumentText> documents)
    {
        var mock = state.Mock;
        var session = state.Session;
        var times = MockTimes.Compute(session, time.GetUtcNow());
        var suggestions = analyses.Get(session, documents).GetSuggestions(state);
        var eventsByStage = GroupByStage(session.Events);
        var grades = MockGrades.Of(session);
        var scoredBy = grades.IsSelfAssessed ? MockRole.Candidate : MockRole.Interviewer;
        return new MockReport(mock, session, times.Total, [.. mock.Stages.Select(BuildStage)], documents)
        {
            IsSelfAssessed = grades.IsSelfAssessed,
        };

        ReportedStage BuildStage(MockStage stage, int number) => new(
            stage,
            session.Events.OfType<StageStarted>().FirstOrDefault(started => started.Stage == number)?.At,
            times.Stages.GetValueOrDefault(number),
            StageDurations.GetPlanned(mock, session, stage),
            [.. stage.Rubric.Select((text, index) => BuildPoint(new MockPlace(number, index), text))],
            [.. ListDrills(state, number)],
            [.. ListBrokenClaims(eventsByStage[number])]);

        ReportedPoint BuildPoint(MockPlace place, RichText text) => new(
            place,
            text,
            grades.GetGrade(MockRole.Candidate, place),
            grades.GetGrade(MockRole.Interviewer, place),
            grades.GetEvidence(MockRole.Interviewer, place),
            suggestions[place.Stage][place.Number].Passage)
        {
            EffectiveGrade = grades.GetEffectiveGrade(place),
            IsMissedByDefault = grades.DefaultGrade == false && grades.GetGrade(scoredBy, place) is null,
            ScoredBy = scoredBy,
        };
    }

    private static ILookup<int, MockEvent> GroupByStage(ImmutableArray<MockEvent> events)
    {
        var stage = 0;
        List<(int Stage, MockEvent Event)> eventsWithStage = [];
        foreach (var mockEvent in events)
        {
            if (mockEvent is StageStarted started)
            {
                stage = started.Stage;
            }

            eventsWithStage.Add((stage, mockEvent));
        }

        return eventsWithStage.ToLookup(entry => entry.Stage, entry => entry.Event);
    }

    /// <summary>A drill belongs to its own stage even if it's thrown during another.</summary>
    private static IEnumerable<ThrownDrill> ListDrills(MockState state, int stage)
    {
        if (stage != state.LastStage)
        {
            yield break;
        }

        foreach (var (index, prompt) in state.Mock.Stages[stage].Prompts.Index())
        {
            var place = new MockPlace(stage, index);
            var prediction = string.Join('\n', ListPredictions(state, index));
            if (prediction.Length == 0 && !state.Session.WasAnswered(place))
            {
                continue;
            }

            yield return new ThrownDrill(prompt, prediction)
            {
                Fix = FixChoice.ListForDrill(state, index) is [var first, ..] ? first : null,
            };
        }
    }

    private static IEnumerable<string> ListPredictions(MockState state, int drill)
    {
        return state.Lines
            .Where(line => IsReply(line) || IsPrediction(line))
            .Select(line => line.Words);

        bool IsReply(TranscriptLine line) =>
            line.IsCandidates && line.RepliesTo?.Cue == new Cue(CueKind.Curveball, drill);

        bool IsPrediction(TranscriptLine line) =>
            line.Event is RunPredicted predicted && predicted.Place == new MockPlace(state.LastStage, drill);
    }

    private IEnumerable<BrokenClaim> ListBrokenClaims(IEnumerable<MockEvent> events)
    {
        foreach (var tested in events.OfType<ClaimTested>())
        {
            var result = DesignClaimResult.Find(bank, tested);
            if (result?.Run is { } run)
            {
                yield return new BrokenClaim(result.Claim.Says, run);
            }
        }
    }
}

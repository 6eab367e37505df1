using System.Collections.Immutable;
using Interview.Data.Mocks;
using Interview.Mocks.Conversation;
using Interview.Mocks.Designs;
using Interview.Mocks.Reports;
using Interview.Mocks.Rounds;
using Interview.Mocks.Runs;
using Interview.Mocks.Verdicts;
using Interview.Mocks.Whiteboards;
using Interview.Questions;

namespace Interview.Web.Interviews.Report;

/// <summary>Builds a mock interview's report.</summary>
internal sealed class MockReportBuilder(
    MockDocuments documents, QuestionBank bank, LegacyFixRuns runs, RoundAnalysisCache analyses, TimeProvider time)
{
    /// <summary>The report of an interview; null if there is none, or for a coding round.</summary>
    /// <param name="session">The session, with only the details that the viewer may see.</param>
    public async Task<MockReport?> Build(MockSession? session, CancellationToken cancel)
    {
        var papers = session is null ? null : await documents.Load(session, cancel: cancel);
        if (session is null || Round.Of(bank, session, papers) is not { } round)
        {
            return null;
        }

        // A turn's lines are stored together, so they share a timestamp.
        var turns = round.Lines.Where(line => line.Cue is { Move: not (CueKind.Open or CueKind.Stage) })
            .GroupBy(line => line.Event.At)
            .ToList();
        var analysis = analyses.Get(session, papers!);
        return BuildGradedReport(round, analysis, papers!) with
        {
            Verdict = session.IsStarted && RoundGrader.CanGrade(session) ? analysis.GetVerdict(round) : null,
            Round = round,
            Analysis = analysis,
            IsInBank = bank.Mocks.Any(mock => mock.Slug == session.Mock),
            MissingParts =
            [
                .. from part in round.Mock.Diagram.Parts.Index()
                   where ConfirmedDesign.ListMissingBoxes(round).Any(box => box.Name == part.Item.Name)
                   select part.Index,
            ],
            BoardQuestion = BoardRules.Ask(round) is { } asked ? Cue.Parse(asked.Text).Words : null,
            LedByModel = (turns.Count(turn => turn.Any(line => line.Cue!.Lead == TurnSource.Model)), turns.Count),
        };
    }

    private MockReport BuildGradedReport(
        Round round, RoundAnalysis analysis, IReadOnlyDictionary<MockDocument, DocumentText> documents)
    {
        var mock = round.Mock;
        var session = round.Session;
        var times = MockTimes.Compute(session, time.GetUtcNow());
        var suggestions = RoundGrader.CanGrade(session) ? null : analysis.GetSuggestions(round);
        var events = GroupByStage(session.Events);
        var marks = MockGrades.Of(session.Events);
        return new MockReport(
            mock,
            session,
            times.Total,
            [
                .. mock.Stages.Select((stage, number) => new ReportedStage(
                    stage,
                    session.Events.FirstOrDefault(mockEvent => mockEvent.Stage == number)?.At,
                    times.Stages.GetValueOrDefault(number),
                    StageDurations.GetPlanned(mock, session, stage),
                    [.. stage.Rubric.Select((text, place) => BuildPoint(new MockPlace(number, place), text))],
                    [.. ListCurveballs(round, number)],
                    [.. ListBrokenClaims(events[number])])),
            ],
            documents);

        ReportedPoint BuildPoint(MockPlace place, RichText text) => new(
            place,
            text,
            marks.GetGrade(MockRole.Candidate, place),
            marks.GetGrade(MockRole.Interviewer, place),
            marks.GetEvidence(MockRole.Interviewer, place),
            suggestions?[place.Stage][place.Number].Passage);
    }

    private static ILookup<int, MockEvent> GroupByStage(ImmutableArray<MockEvent> events)
    {
        var stage = 0;
        return events.ToLookup(mockEvent => stage = mockEvent.Stage ?? stage);
    }

    /// <summary>A curveball belongs to its own stage even if it's thrown during another.</summary>
    private IEnumerable<ThrownCurveball> ListCurveballs(Round round, int stage) =>
        from prompt in round.Mock.Stages[stage].Prompts.Index()
        where stage == round.LastStage
        let place = new MockPlace(stage, prompt.Index)
        let words = string.Join('\n', ListPredictions(round, prompt.Index))
        where (words.Length > 0 && (round.HasEarlierRules || !round.Session.IsAlone))
            || round.Session.Has(MockEventKind.Answered, place)
        let isRepaired = round.IsLegacy ? runs.IsFixed(round.Mock, round.Session, place) : null
        select new ThrownCurveball(prompt.Item, words, isRepaired)
        {
            Fix = FixChoice.ListForCurveball(round, prompt.Index).FirstOrDefault(),
        };

    private static IEnumerable<string> ListPredictions(Round round, int curveball) =>
        from line in round.Lines
        where !line.IsRemark
        where (line.IsCandidates && line.RepliesTo?.Cue == new Cue(CueKind.Curveball, curveball))
            || (line.Event.Kind == MockEventKind.Predicted
                && MockPlace.Read(line.Event.Text.Split(' ')[0]) == new MockPlace(round.LastStage, curveball))
        select line.Words;

    private IEnumerable<BrokenClaim> ListBrokenClaims(IEnumerable<MockEvent> events) => events
        .Select(
            mockEvent => mockEvent.Kind == MockEventKind.Claimed ? DesignClaimResult.Parse(bank, mockEvent.Text) : null)
        .Select(claimed => claimed is { Run: { } run } ? new BrokenClaim(claimed.Claim.Says, run) : null)
        .OfType<BrokenClaim>();
}

using System.Collections.Immutable;
using Interview.Mocks.Conversation;
using Interview.Mocks.Rounds;
using Interview.Questions.Mocks;

namespace Interview.Mocks.Solo;

/// <summary>A round that's taken step by step, without a partner. Its state follows from its events alone.</summary>
internal sealed class SoloRound
{
    private SoloRound(Round round, SoloPlan plan, ImmutableArray<StepEvent> events)
    {
        Round = round;
        Plan = plan;
        Events = events;
        Steps = CreateStates(plan.Steps, events.TakeWhile(stepEvent => stepEvent is not RedoStarted));
    }

    public Round Round { get; }

    public SoloPlan Plan { get; }

    public ImmutableArray<StepEvent> Events { get; }

    /// <summary>The steps as they were first taken.</summary>
    public ImmutableArray<StepState> Steps { get; }

    public SoloScore Score => field ??= new SoloScore(Steps);

    public int RedoCount => Events.OfType<RedoStarted>().Count();

    /// <summary>The time on the clock, which goes on from any conversation before the steps.</summary>
    public int Seconds =>
        Events.Select(stepEvent => stepEvent.Seconds).Append((int)Round.Lines[^1].At.TotalSeconds).Max();

    public bool IsTimed => Plan.Mode == SoloMode.Alone && !Round.Session.IsEnded;

    /// <summary>The steps that are being taken: all of them until the end, and then those of the latest redo.</summary>
    public IReadOnlyList<StepState> ActiveSteps => field ??= Round.Session.IsEnded ? ListRedoSteps() : Steps;

    /// <summary>The step to show, or null if only the report is left.</summary>
    public StepState? Current => ActiveSteps.FirstOrDefault(state => !state.IsFinished);

    /// <summary>Returns null for a round with a partner, and for the conversations of earlier releases.</summary>
    public static SoloRound? Of(Round? round)
    {
        if (round is not { Session.HasSteps: true })
        {
            return null;
        }

        var texts = round.Session.Events.ToLookup(mockEvent => mockEvent.Kind, mockEvent => mockEvent.Text);
        var plan = EventJson.Read<SoloPlan>(texts[MockEventKind.Planned].Single());
        return new SoloRound(round, plan, [.. texts[MockEventKind.Step].Select(EventJson.Read<StepEvent>)]);
    }

    public static NewMockEvent[] Start(Round round, SoloMode mode) =>
        [new(MockRole.Interviewer, MockEventKind.Started, MockSession.GradingVersion), CreatePlanEvent(round, mode)];

    /// <summary>
    /// Whether a conversation that has lost its interviewer can go on in steps. Once it has reached a drill, that
    /// drill's result belongs in the conversation's own report.
    /// </summary>
    public static bool CanContinue(Round round) =>
        round is { Session: { IsAlone: true, HasSteps: false }, HasEarlierRules: false, IsAssistantLed: false }
        && !round.GetLines(CueKind.Curveball, CueKind.Run).Any();

    /// <summary>Goes on in steps from the conversation's stage, with the same drawing and notes.</summary>
    public static NewMockEvent[] Continue(Round round) =>
        CanContinue(round) ? [CreatePlanEvent(round, SoloMode.Alone)] : [];

    public static NewMockEvent ToMockEvent(StepEvent stepEvent) =>
        new(MockRole.Candidate, MockEventKind.Step, EventJson.Write(stepEvent));

    public SoloRound With(IEnumerable<StepEvent> events) => new(Round, Plan, [.. Events, .. events]);

    /// <summary>The name under which the progress bar and the report group a step.</summary>
    public string GetSection(SoloStep step) => step.Kind switch
    {
        StepKind.Clarify => MockPlan.Clarify,
        StepKind.Brief => "Brief",
        StepKind.Estimate or StepKind.Answer => Round.Mock.IsDesign ? "Estimate" : MockPlan.Answer,
        StepKind.Design or StepKind.Sketch or StepKind.Compare => "Design",
        StepKind.Dive or StepKind.Chat => Round.Mock.Stages[Round.DiveStage].Title,
        _ => MockPlan.Drills,
    };

    private static NewMockEvent CreatePlanEvent(Round round, SoloMode mode) =>
        new(MockRole.Interviewer, MockEventKind.Planned, EventJson.Write(SoloPlan.Create(round, mode)));

    private ImmutableArray<StepState> ListRedoSteps()
    {
        if (RedoCount == 0)
        {
            return [];
        }

        var events = Events.Reverse().TakeWhile(stepEvent => stepEvent is not RedoStarted).Reverse();
        var states = CreateStates(Score.MissedSteps.Select(state => state.Step), events);
        return [.. states.Select(state => state with { IsRedo = true })];
    }

    private ImmutableArray<StepState> CreateStates(IEnumerable<SoloStep> steps, IEnumerable<StepEvent> events)
    {
        var byStep = events.ToLookup(stepEvent => stepEvent.Step, StringComparer.Ordinal);
        return [.. steps.Select(step => new StepState(this, step, [.. byStep[step.Id]]))];
    }
}

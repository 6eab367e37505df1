using Interview.Mocks.Rounds;
using Interview.Mocks.Verdicts;

namespace Interview.Mocks.Solo;

/// <summary>Decides what one command adds to a solo round.</summary>
internal sealed class StepHandler(SoloRound solo, StepCommand command)
{
    public const int MaxTextLength = 10_000;

    private readonly List<StepEvent> _events = [];

    public StepRefusal? Refusal { get; private set; }

    /// <summary>The index of the first estimate that couldn't be read, if that's the refusal.</summary>
    public int? UnreadableEstimate { get; private set; }

    /// <summary>Returns the events to store, which are none if the command is refused.</summary>
    public List<NewMockEvent> Handle()
    {
        if (command.Action == StepAction.Redo && solo.Round.Session.IsEnded)
        {
            // An unfinished redo continues where it was left.
            return solo is { Current: null, Score.Missed: > 0 } ? [SoloRound.ToMockEvent(new RedoStarted())] : [];
        }

        if (solo.Current is not { } state || state.Version != command.Version)
        {
            Refusal = StepRefusal.Stale;
            return [];
        }

        Refusal = command.Text.Length > MaxTextLength ? StepRefusal.TooLong : Apply(state);
        return Refusal is null ? ToMockEvents(state.Step) : [];
    }

    private StepRefusal? Apply(StepState state)
    {
        // What's typed is kept, whichever button sends it.
        var isAnswer = command.Action is StepAction.Answer or StepAction.Correct || command.Text.Length > 0;
        if (isAnswer && Answer(state) is { } refusal)
        {
            return refusal;
        }

        return command.Action switch
        {
            StepAction.Edit => Add(new DesignReopened()),
            StepAction.Reveal => Add(new AnswerRevealed()),
            StepAction.Next or StepAction.End => Add(new StepFinished([.. ListChecks(state)])),
            _ => null,
        };
    }

    private StepRefusal? Answer(StepState state) => state.Step.Kind switch
    {
        StepKind.Clarify when !state.IsRevealed => Ask(new ClarifyStep(solo)),
        StepKind.Estimate => CheckEstimates(new EstimateStep(state)),
        StepKind.Design => RunDesign(new DesignStep(state)),
        StepKind.Prediction or StepKind.Fix => Choose(new DrillStep(state)),
        StepKind.Answer or StepKind.Dive or StepKind.OpenDrill when !new OpenStep(state).HasFeedback =>
            Add(new TextAnswered(command.Text)),
        _ => StepRefusal.Stale,
    };

    private StepRefusal? Ask(ClarifyStep clarify)
    {
        if (clarify.Questions.Length >= ClarifyStep.MaxQuestions && command.Action == StepAction.Answer)
        {
            return StepRefusal.TooManyQuestions;
        }

        if (command.Intent is { } id && clarify.Choose(id) is { } chosen)
        {
            _events.Add(chosen);
        }

        if (command.Text.Length > 0)
        {
            _events.Add(clarify.Ask(command.Text));
        }

        return null;
    }

    private StepRefusal? CheckEstimates(EstimateStep step)
    {
        if (step.HasFeedback)
        {
            return StepRefusal.Stale;
        }

        var answer = step.Check(command.Texts, command.Calculated);
        var unreadable = answer.Estimates.ToList().FindIndex(estimate => estimate.IsUnreadable);
        if (unreadable >= 0)
        {
            UnreadableEstimate = unreadable;
            return StepRefusal.UnreadableEstimate;
        }

        return Add(answer);
    }

    private StepRefusal? RunDesign(DesignStep design)
    {
        var run = design.Run(command.DrawingFields);
        if (run.IsEmpty)
        {
            return StepRefusal.EmptyBoard;
        }

        if (run.NeedsAnswer)
        {
            return StepRefusal.NoChoice;
        }

        var fields = command.DrawingFields.ToDictionary(StringComparer.Ordinal);
        return Add(new DesignRan(fields, run.DesignHash, run.Outcome, run.Summary, run.IsCorrected));
    }

    private StepRefusal? Choose(DrillStep drill)
    {
        if (drill.IsOver)
        {
            return StepRefusal.Stale;
        }

        var chosen = command.Options is [var position] ? drill.Choose(position) : null;
        return chosen is null ? StepRefusal.NoChoice : Add(chosen);
    }

    private IEnumerable<int> ListChecks(StepState state)
    {
        if (state.Step.Kind is not (StepKind.Compare or StepKind.Answer or StepKind.Dive))
        {
            return [];
        }

        return Enumerable.Range(0, new OpenStep(state).ModelAnswers.Length).Intersect(command.Options);
    }

    private StepRefusal? Add(StepEvent stepEvent)
    {
        _events.Add(stepEvent);
        return null;
    }

    private List<NewMockEvent> ToMockEvents(SoloStep step)
    {
        var added = _events.ConvertAll(stepEvent => stepEvent with { Step = step.Id, Seconds = command.Seconds });
        var events = added.ConvertAll(SoloRound.ToMockEvent);
        var session = solo.Round.Session;
        if (session.IsEnded)
        {
            return events;
        }

        // Later rounds and ten-minute interviews look for this event, and then ask another variant.
        var place = new MockPlace(solo.Round.LastStage, step.Index);
        if (step.IsDrill && command.Action != StepAction.End && !session.Has(MockEventKind.Answered, place))
        {
            events.Add(new NewMockEvent(MockRole.Interviewer, MockEventKind.Answered, $"{place}"));
        }

        var after = solo.With(added);
        if (command.Action == StepAction.End || after.Current is null)
        {
            var result = new RoundResult(
                Headline: "", after.Score.Right, after.Score.Total, [.. SoloAdvice.List(after)], IsPlanned: true)
            {
                IsFirstTries = true,
                Missed = after.Score.Missed,
                IsRetake = solo.Plan.IsRepeat || !session.OtherRounds.IsEmpty,
                IsDrillsOnly = solo.Plan.Mode == SoloMode.Drills,
            };
            events.Add(new NewMockEvent(MockRole.Interviewer, MockEventKind.Ended));
            events.Add(ReviewLog.CreateEvent(result));
        }

        return events;
    }
}

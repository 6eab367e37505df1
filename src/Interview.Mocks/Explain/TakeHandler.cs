using Interview.Mocks.Solo;
using Interview.Questions.Situations;

namespace Interview.Mocks.Explain;

/// <summary>Decides what one command adds to a take.</summary>
public sealed class TakeHandler(Take take, StepCommand command)
{
    private readonly List<StepEvent> _events = [];

    public StepRefusal? Refusal { get; private set; }

    /// <summary>Returns the take with the command's events, or as it was if the command is refused.</summary>
    public Take Handle()
    {
        Refusal = command.Version == take.Version ? Apply() : StepRefusal.Stale;
        return Refusal is null ? take with { Events = [.. take.Events, .. _events] } : take;
    }

    private StepRefusal? Apply()
    {
        if (take.Current is { } step)
        {
            return Decide(step);
        }

        return take.Phase switch
        {
            TakePhase.Answer => Answer(),
            TakePhase.Check when command.Action == StepAction.Next =>
                Add(Take.CheckStep, command.CheckOff(take.IsUnknown ? 0 : take.Script.Points.Length)),
            _ => StepRefusal.Stale,
        };
    }

    private StepRefusal? Answer()
    {
        if (command.Text.Length > StepHandler.MaxTextLength)
        {
            return StepRefusal.TooLong;
        }

        // What's typed is kept, whichever button sends it.
        var seconds = Math.Clamp(command.Seconds, 0, (int)TimeSpan.SecondsPerDay);
        Add(Take.AnswerStep, new TextAnswered(command.Text) { Seconds = seconds });
        return command.Action == StepAction.Reveal ? Add(Take.AnswerStep, new AnswerRevealed()) : null;
    }

    private StepRefusal? Decide(DecisionStep step)
    {
        try
        {
            return command.Action switch
            {
                StepAction.Answer when step.CanCommit => Commit(step),
                StepAction.Reveal when step.CanReveal => Reveal(step),
                StepAction.Next when step.IsOver => Add(step.Id, new StepFinished()),
                _ => StepRefusal.Stale,
            };
        }
        catch (FormatException)
        {
            // A take keeps its script, which may name a result that the scenario has since lost.
            return Add(step.Id, new StepFinished());
        }
    }

    private StepRefusal? Commit(DecisionStep step)
    {
        if (!step.Prompt.IsComplete(command.Options))
        {
            return StepRefusal.NoChoice;
        }

        // Pressing the button twice mustn't use up the repair.
        if (step.Tries.Any(tried => tried.Options.SequenceEqual(command.Options)))
        {
            return StepRefusal.Unchanged;
        }

        return Add(step.Id, new DecisionCommitted(DecisionJudge.Judge(step.Prompt, command.Options)));
    }

    private StepRefusal? Reveal(DecisionStep step)
    {
        var solution = DecisionJudge.FindSolution(step.Prompt, step.Shown?.Options ?? []);
        return Add(step.Id, solution is null ? new StepFinished() : new SolutionShown(solution));
    }

    private StepRefusal? Add(string step, StepEvent stepEvent)
    {
        _events.Add(stepEvent with { Step = step });
        return null;
    }
}

using Interview.Mocks.Solo;
using Interview.Questions.Situations;

namespace Interview.Mocks.Explain;

/// <summary>Decides what one command adds to a take.</summary>
public sealed class TakeHandler(Take take, StepCommand command)
{
    private StepEvent? _added;

    public StepRefusal? Refusal { get; private set; }

    /// <summary>Returns the take with the command's event, or as it was if the command is refused.</summary>
    public Take Handle()
    {
        Refusal = (command.Version == take.Version, take.Phase) switch
        {
            (true, TakePhase.Decide) => Decide(),
            (true, TakePhase.Pushback) => Answer(),
            _ => StepRefusal.Stale,
        };
        return _added is null ? take : take with { Events = take.Events.Add(_added) };
    }

    private StepRefusal? Decide()
    {
        var prompt = take.Script.First;
        if (!prompt.IsComplete(command.Options))
        {
            return StepRefusal.NoChoice;
        }

        _added = new DecisionCommitted(DecisionJudge.Judge(prompt, command.Options)) { Step = Take.DecisionStep };
        return null;
    }

    private StepRefusal? Answer()
    {
        if (command.Text.Length > StepHandler.MaxTextLength)
        {
            return StepRefusal.TooLong;
        }

        _added = new TextAnswered(command.Text) { Step = Take.AnswerStep };
        return null;
    }
}

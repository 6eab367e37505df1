using System.Collections.Immutable;
using Interview.Mocks.Conversation;
using Interview.Mocks.Sessions;

namespace Interview.Mocks.Solo;

/// <summary>A step, and what has happened in it.</summary>
public sealed record StepState(SoloMock Solo, SoloStep Step, ImmutableArray<StepEvent> Events)
{
    public bool IsRedo { get; init; }

    public MockState MockState => Solo.MockState;

    public string Section => Solo.GetSection(Step);

    /// <summary>The saved whiteboard. A redo comes after the end, so it doesn't change the report.</summary>
    public DocumentText Board
    {
        get
        {
            var board = MockState.GetDocument(MockDocument.Board);
            return IsRedo ? board with { Text = board.LateText ?? board.Text } : board;
        }
    }

    public bool IsFinished => Events.OfType<StepFinished>().Any();

    /// <summary>Whether it's opened from the report, so that nothing in it can change.</summary>
    public bool IsReadOnly => MockState.Session.IsEnded && !IsRedo;

    public bool IsRevealed => IsReadOnly || Events.OfType<AnswerRevealed>().Any();

    /// <summary>Whether it was answered. Only then does the report open it: a skipped one can be redone.</summary>
    public bool IsTried => Events.Any(stepEvent => stepEvent is not StepFinished);

    /// <summary>Identifies a form's screen, so that a second tab or click can't answer the next.</summary>
    public string Version
    {
        get
        {
            var turn = Events.Count(stepEvent => stepEvent is not (QuestionAsked or ModelReplied));
            return FormattableString.Invariant($"{Solo.RedoCount}.{Step.Id}.{turn}");
        }
    }
}

using System.Collections.Immutable;
using Interview.Playback.Drawing;

namespace Interview.Mocks.Solo;

/// <summary>A question that's answered aloud. The candidate checks what they said, and nothing judges it.</summary>
public sealed class SpokenStep(StepState state)
{
    private readonly AnswerChecked? _check = state.Events.OfType<AnswerChecked>().FirstOrDefault();

    public SpokenQuestion Question { get; } = SpokenQuestion.Create(state.Round, state.Step);

    /// <summary>Null before the answer, and after "I don't know" without a note.</summary>
    public TextAnswered? Answer => BeforeCheck.OfType<TextAnswered>().FirstOrDefault();

    public bool IsUnknown => BeforeCheck.OfType<AnswerRevealed>().Any();

    /// <summary>The indexes of the checks that the candidate says they covered.</summary>
    public ImmutableArray<int> Said => _check?.Said ?? [];

    public ImmutableArray<bool> Marks => [.. Question.Checks.Select((_, index) => Said.Contains(index))];

    public bool IsFlagged => _check?.IsFlagged == true;

    public bool IsMissed => IsFlagged || Marks.Contains(false);

    public ModelReplied? Reply => state.Events.OfType<ModelReplied>().FirstOrDefault();

    /// <summary>Whether a model has words to respond to, and the candidate could still see its reply.</summary>
    public bool AwaitsReply =>
        Phase == SpokenPhase.Check && !state.IsReadOnly && Reply is null && Answer is { Text.Length: > 0 };

    public FollowUpKind FollowUpKind => _check?.FollowUp ?? FollowUpKind.None;

    public FollowUp? FollowUp => FindFollowUp(FollowUpKind);

    public string FollowUpNote => AfterCheck.OfType<TextAnswered>().FirstOrDefault()?.Text ?? "";

    public SpokenPhase Phase
    {
        get
        {
            if (state.IsReadOnly)
            {
                return SpokenPhase.Check;
            }

            if (_check is null)
            {
                return BeforeCheck.Any(IsAnswer) ? SpokenPhase.Check : SpokenPhase.Ask;
            }

            return AfterCheck.Any(IsAnswer) ? SpokenPhase.FollowUpAnswer : SpokenPhase.FollowUp;
        }
    }

    public bool IsAnswering => Phase is SpokenPhase.Ask or SpokenPhase.FollowUp;

    private IEnumerable<StepEvent> BeforeCheck => state.Events.TakeWhile(entry => entry is not AnswerChecked);

    private IEnumerable<StepEvent> AfterCheck => state.Events.SkipWhile(entry => entry is not AnswerChecked);

    /// <summary>Records the checks, and chooses the follow-up, so that a model's late reply can't change it.</summary>
    /// <param name="options">The positions of the checked options. The red flag follows the checks.</param>
    internal AnswerChecked Check(ImmutableArray<int> options, StepAction action)
    {
        var count = Question.Checks.Length;
        var positions = IsUnknown ? [] : options;
        ImmutableArray<int> said = [.. Enumerable.Range(0, count).Intersect(positions)];
        var isFlagged = Question.Flag is not null && positions.Contains(count);
        var takesFollowUp = action == StepAction.FollowUp
            || (action == StepAction.Next && state.Step.Kind == StepKind.Dive);
        var followUp = takesFollowUp ? ChooseFollowUp(said.Length, isFlagged) : FollowUpKind.None;
        return new AnswerChecked(said, isFlagged, FindFollowUp(followUp) is null ? FollowUpKind.None : followUp);
    }

    private static bool IsAnswer(StepEvent entry) => entry is TextAnswered or AnswerRevealed;

    private FollowUpKind ChooseFollowUp(int said, bool isFlagged)
    {
        if (Reply is not null)
        {
            return FollowUpKind.Model;
        }

        if (isFlagged)
        {
            return FollowUpKind.RedFlag;
        }

        return 2 * said > Question.Checks.Length ? FollowUpKind.Harder : FollowUpKind.Easier;
    }

    private FollowUp? FindFollowUp(FollowUpKind kind) => kind switch
    {
        FollowUpKind.Easier => Question.Easier,
        FollowUpKind.Harder => Question.Harder,
        FollowUpKind.RedFlag =>
            new(Question.Flag!.Ask, $"{Prose.Capitalize(Question.Flag.Open).TrimEnd('.')}."),
        FollowUpKind.Model => Reply!.FollowUp,
        _ => null,
    };
}

public enum SpokenPhase
{
    Ask,
    Check,
    FollowUp,
    FollowUpAnswer,
}

/// <summary>The member names are persisted.</summary>
public enum FollowUpKind
{
    None,
    Easier,
    Harder,
    RedFlag,
    Model,
}

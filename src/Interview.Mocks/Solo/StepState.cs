using System.Collections.Immutable;
using Interview.Mocks.Conversation;

namespace Interview.Mocks.Solo;

/// <summary>A step, and what has happened in it.</summary>
internal sealed record StepState(SoloRound Solo, SoloStep Step, ImmutableArray<StepEvent> Events)
{
    public bool IsRedo { get; init; }

    public Round Round => Solo.Round;

    public string Section => Solo.GetSection(Step);

    public bool IsFinished => Events.OfType<StepFinished>().Any();

    /// <summary>Whether it's opened from the report, so that nothing in it can change.</summary>
    public bool IsReadOnly => Round.Session.IsEnded && !IsRedo;

    public bool IsRevealed => IsReadOnly || Events.OfType<AnswerRevealed>().Any();

    public ImmutableArray<int> Checks => Events.OfType<StepFinished>().FirstOrDefault()?.Checks ?? [];

    /// <summary>Identifies a form's screen, so that a second tab or click can't answer the next.</summary>
    public string Version
    {
        get
        {
            var turn = Events.Count(stepEvent => stepEvent is not (QuestionAsked or FollowUpWorded));
            return FormattableString.Invariant($"{Solo.RedoCount}.{Step.Id}.{turn}");
        }
    }
}

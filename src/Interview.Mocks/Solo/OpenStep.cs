using System.Collections.Immutable;
using Interview.Mocks.Conversation;
using Interview.Mocks.Rounds;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Solo;

/// <summary>A question that's answered in words. The candidate compares the answer, so it's never scored.</summary>
internal sealed class OpenStep(StepState state)
{
    private readonly Round _round = state.Round;
    private readonly SoloStep _step = state.Step;

    public ImmutableArray<string> Answers { get; } =
        [.. state.Events.OfType<TextAnswered>().Select(answer => answer.Text)];

    /// <summary>The deep dive or drill, or null if the step is about a whole <see cref="Stage"/>.</summary>
    public MockPrompt? Prompt => _step.Kind is StepKind.Dive or StepKind.OpenDrill ? Stage.Prompts[_step.Index] : null;

    public MockStage Stage => _round.Mock.Stages[StageIndex];

    public string Question => _step.Kind switch
    {
        StepKind.Dive => Dive!.Ask,
        StepKind.OpenDrill => $"{Prompt!.Question.Trim('"')} What happens, and how would you fix it?",
        _ => _round.Mock.IsDesign ? "How big is it?" : "Walk me through your answer.",
    };

    public string? Hint => Dive?.Easier ?? Points.Select(point => point.Ask).FirstOrDefault();

    public string? FollowUp => state.Events.OfType<FollowUpWorded>().FirstOrDefault()?.Text ?? ScriptedFollowUp;

    public bool AsksFollowUp => !HasFeedback && Answers.Length == 1;

    public bool HasFeedback => state.IsReadOnly || Answers.Length >= (FollowUp is null ? 1 : 2);

    /// <summary>What the candidate compares their answer with: a dive's levels, or a stage's points.</summary>
    public ImmutableArray<LevelAnswer> ModelAnswers =>
        Prompt?.Levels ?? [.. Points.Select(point => new LevelAnswer("", RichText.Of(point.Model ?? point.Text)))];

    private DeepDive? Dive => _step.Kind == StepKind.Dive ? _round.Script.Dives[_step.Index] : null;

    private int StageIndex => _step.Kind switch
    {
        StepKind.Answer => _step.Index,
        StepKind.Dive => _round.DiveStage,
        StepKind.OpenDrill => _round.LastStage,
        _ => _round.DesignStage,
    };

    private IEnumerable<RubricPoint> Points => _round.Script.Points
        .Where(point => point.Stage == StageIndex && (Dive is null || point.Dive == _step.Index));

    private string? ScriptedFollowUp
    {
        get
        {
            // The harder question aims at the staff answer, so a mid-level round asks about the rubric instead.
            if (Dive is not null && _round.Session.Level == InterviewLevel.Mid)
            {
                return Points.LastOrDefault()?.Ask ?? Dive.Harder;
            }

            return Dive?.Harder;
        }
    }
}

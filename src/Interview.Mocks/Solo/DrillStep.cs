using System.Collections.Immutable;
using Interview.Mocks.Conversation;
using Interview.Questions.Mocks;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Solo;

/// <summary>Half of a drill: the prediction, which has one try, or the fix, which can be tried again.</summary>
public sealed class DrillStep(StepState state)
{
    private const int MaxWrongFixes = 3;

    public MockDrill Script { get; } = state.MockState.Script.Drills[state.Step.Index];

    public MockPrompt Prompt { get; } = state.MockState.GetDrill(state.Step.Index);

    public ImmutableArray<OptionChosen> Tries { get; } = [.. state.Events.OfType<OptionChosen>()];

    public string Title => Prompt.Question.Trim('"');

    /// <summary>The prediction. Each time a candidate meets the drill, it moves on to the next variant.</summary>
    public DrillPrediction Prediction => Script.Predictions[Variant];

    public int Variant => Script.Predictions.IsEmpty ? 0 : state.Step.TimesSeen % Script.Predictions.Length;

    /// <summary>The options, in this session's order.</summary>
    public ImmutableArray<string> Options => FixOptions.Shuffle(state.MockState.Session.Id, RightFirst);

    public string RightOption => RightFirst.First();

    public bool IsRightOnFirstTry => Tries is [{ IsRight: true }, ..];

    /// <summary>Whether it takes no more tries. A prediction gets only one.</summary>
    public bool IsOver => state.IsRevealed || (IsPrediction && !Tries.IsEmpty) || Tries.Any(chosen => chosen.IsRight);

    /// <summary>The option whose feedback is shown first, or null before there is any.</summary>
    public string? OpenOption
    {
        get
        {
            var lastTry = Tries.LastOrDefault()?.Text;
            if (!IsOver)
            {
                return lastTry;
            }

            return IsPrediction ? lastTry ?? RightOption : RightOption;
        }
    }

    private bool IsPrediction => state.Step.Kind == StepKind.Prediction;

    private IEnumerable<string> RightFirst
    {
        get
        {
            if (IsPrediction)
            {
                return Prediction.Options;
            }

            // With several right fixes, a guess would win too often. The first is also the one whose cost is known.
            var wrong = Script.Options.Where(fix => !fix.Holds).Take(MaxWrongFixes);
            return wrong.Prepend(Script.Options.First(fix => fix.Holds)).Select(fix => fix.Text);
        }
    }

    /// <summary>The index of the try that chose an option, or -1.</summary>
    public int FindTry(string option) => Tries.ToList().FindIndex(chosen => chosen.Text == option);

    public bool HasFeedback(string option) => IsOver || FindTry(option) >= 0;

    public FixChoice GetFix(string option) =>
        new(state.Step.Index, Script.Options.First(fix => fix.Text == option), Script.Run);

    /// <summary>Returns null unless the position is that of an option that hasn't been tried.</summary>
    internal OptionChosen? Choose(int position)
    {
        var option = Options.ElementAtOrDefault(position);
        return option is null || FindTry(option) >= 0 ? null : new OptionChosen(option, option == RightOption);
    }
}

using System.Collections.Immutable;
using Interview.Playback.Drawing;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Solo;

/// <summary>The numbers that the candidate estimates, all at once.</summary>
public sealed class EstimateStep(StepState state)
{
    private static readonly GivenEstimate Blank = new(Text: "", Value: null, EstimateVerdict.Skipped);

    private readonly MockScript _script = state.MockState.Script;
    private readonly EstimatesChecked? _checked = state.Events.OfType<EstimatesChecked>().FirstOrDefault();

    public bool HasFeedback => _checked is not null || state.IsReadOnly;

    /// <summary>The numbers that are asked. A redo asks only for those that were missed.</summary>
    public ImmutableArray<ExpectedNumber> Numbers
    {
        get
        {
            if (!state.IsRedo)
            {
                return _script.Numbers;
            }

            var firstTry = new EstimateStep(state.Solo.Steps.First(first => first.Step == state.Step));
            return [.. firstTry.Rows.Where(row => !row.Given.IsRight).Select(row => row.Number)];
        }
    }

    public IEnumerable<(ExpectedNumber Number, GivenEstimate Given)> Rows =>
        Numbers.Select((number, index) => (number, _checked?.Estimates[index] ?? Blank));

    /// <summary>The facts to estimate from. Unless the script names them, any fact with a number may be one.</summary>
    public IEnumerable<Requirement> Given
    {
        get
        {
            if (!_script.Given.IsEmpty)
            {
                return _script.Given;
            }

            var facts = _script.Intents.Where(intent => intent.IsFact && !StatedNumber.FindAll(intent.Says).IsEmpty);
            return ClarifyStep.ToRequirements(facts)
                .Prepend(new Requirement("Task", state.MockState.Mock.Opening.Plain));
        }
    }

    public static string GetLabel(ExpectedNumber number) =>
        number.Label ?? $"{Prose.Capitalize(number.Of)} ({number.Unit})";

    public IReadOnlyList<int> ListUnreadable(IReadOnlyList<string> texts) =>
        [.. Check(texts).Estimates.Index().Where(row => row.Item.IsUnreadable).Select(row => row.Index)];

    internal EstimatesChecked Check(IReadOnlyList<string> texts) =>
        new([.. Numbers.Select((number, index) => GivenEstimate.Read(number, texts.ElementAtOrDefault(index) ?? ""))]);
}

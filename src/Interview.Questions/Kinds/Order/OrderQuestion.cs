using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using Interview.Questions.Reading;

namespace Interview.Questions.Kinds.Order;

/// <summary>
/// An ordering question. The score is correctly ordered pairs minus inverted pairs, divided by the number of
/// constrained pairs, and at least 0.
/// </summary>
/// <remarks>
/// The canonical response is the place that each step gets, from 1, in the order of the file, with commas:
/// <c>2,1,3</c> swaps the first two.
/// </remarks>
public sealed record OrderQuestion : Question
{
    // A real response has at most nine entries, so longer input is rejected.
    private const int MaxSubmittedLength = 100;

    [SetsRequiredMembers]
    internal OrderQuestion(QuestionHead head, ImmutableArray<OrderStep> steps, StepPairs pairs)
        : base(head)
    {
        Steps = steps;
        Pairs = pairs;
    }

    /// <inheritdoc/>
    public override string Kind => OrderKind.KindName;

    /// <summary>The steps in a right order.</summary>
    public ImmutableArray<OrderStep> Steps { get; }

    /// <summary>The pairs whose order matters.</summary>
    public StepPairs Pairs { get; }

    /// <inheritdoc/>
    public override int OptionCount => Steps.Length;

    /// <inheritdoc/>
    public override RichText RightAnswer
    {
        get
        {
            var order = FormatList(Steps);
            var possiblePairs = Steps.Length * (Steps.Length - 1) / 2;
            var isOnlyCorrectOrder = Pairs.All.Length == possiblePairs;
            if (isOnlyCorrectOrder)
            {
                return order;
            }

            return new RichText($"<p>One of several correct orders:</p>{order.Html}", order.Plain);
        }
    }

    /// <inheritdoc/>
    public override ResponseReading Read(string submitted)
    {
        if (submitted.Length > MaxSubmittedLength)
        {
            return AskForAllPositions();
        }

        var indexes = submitted.Split(',').Select(ParseIndex).ToList();
        if (indexes.Count != Steps.Length || !indexes.TrueForAll(index => index >= 1 && index <= Steps.Length))
        {
            return AskForAllPositions();
        }

        var repeated = indexes.GroupBy(index => index).FirstOrDefault(group => group.Count() > 1)?.Key;
        if (repeated is not null)
        {
            return new ResponseReading(Response: null, $"Several steps are in position {repeated}. Give each its own.");
        }

        return new ResponseReading(string.Join(',', indexes), Problem: null);
    }

    /// <inheritdoc/>
    public override Grade GradeAnswer(string response)
    {
        var remarks =
            from step in Misplaced(response).Select(step => Steps[step])
            where step.Reason is not null
            select new Remark(step.Text, step.Misconception, step.Reason!);
        var pairCount = Pairs.All.Length;
        var wrong = Pairs.FindViolations(ParseIndexes(response)).Length;
        var right = pairCount - wrong;
        return new Grade(Math.Max(0, (double)(right - wrong) / pairCount), [.. remarks]);
    }

    /// <summary>Returns the fewest steps that must move to fix the order, preferring steps with feedback.</summary>
    /// <param name="response">A canonical response, as <see cref="Read"/> gave it.</param>
    /// <exception cref="ArgumentException">The response is not canonical.</exception>
    public ImmutableArray<int> Misplaced(string response)
    {
        var wrong = Pairs.FindViolations(ParseIndexes(response));
        return ListSubsets(Steps.Length)
            .Where(moved => wrong.All(pair => moved.Contains(pair.Earlier) || moved.Contains(pair.Later)))
            .OrderBy(moved => moved.Length)
            .ThenBy(moved => moved.Count(step => Steps[step].Reason is null))
            .First();
    }

    /// <inheritdoc/>
    public override RichText Describe(string response) =>
        FormatList(ParseIndexes(response).Zip(Steps).OrderBy(placed => placed.First).Select(placed => placed.Second));

    /// <inheritdoc/>
    public bool Equals(OrderQuestion? other) => base.Equals(other);

    /// <inheritdoc/>
    public override int GetHashCode() => base.GetHashCode();

    /// <summary>Lists every subset of the indexes below a count. Each bit of a mask stands for one index.</summary>
    private static IEnumerable<ImmutableArray<int>> ListSubsets(int count) =>
        from mask in Enumerable.Range(0, 1 << count)
        select Enumerable.Range(0, count).Where(index => (mask & (1 << index)) != 0).ToImmutableArray();

    private static RichText FormatList(IEnumerable<OrderStep> steps)
    {
        var texts = steps.Select(step => step.Text).ToList();
        return new RichText(
            $"<ol>{string.Concat(texts.Select(text => $"<li>{text.Html}</li>"))}</ol>",
            string.Join('\n', texts.Select(text => text.Plain)));
    }

    private static int? ParseIndex(string text) =>
        int.TryParse(text.Trim(), NumberStyles.None, CultureInfo.InvariantCulture, out var index) ? index : null;

    private ResponseReading AskForAllPositions() =>
        new(Response: null, $"Give every step a position from 1 to {Steps.Length}.");

    public ImmutableArray<int> ParseIndexes(string response)
    {
        RequireCanonical(response);
        return [.. response.Split(',').Select(text => ParseIndex(text)!.Value)];
    }
}

/// <summary>A step in an ordering question.</summary>
/// <param name="Text">What happens.</param>
/// <param name="Misconception">The misconception behind misplacing the step, or null if there is none.</param>
/// <param name="Reason">The feedback for misplacing the step, or null if there is none.</param>
public sealed record OrderStep(RichText Text, string? Misconception, RichText? Reason)
{
    /// <summary>Returns the step's text without revealing its position.</summary>
    public override string ToString() => Text.Plain;
}

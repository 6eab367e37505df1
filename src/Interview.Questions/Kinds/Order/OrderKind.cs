using System.Collections.Immutable;
using System.Globalization;
using Interview.Questions.Reading;
using Markdig.Syntax;

namespace Interview.Questions.Kinds.Order;

/// <summary>Steps to put in order, and their ordering constraints.</summary>
internal sealed class OrderKind : QuestionKind<OrderQuestion>
{
    public const string KindName = "order";

    private const string Before = "before";
    private const int MinSteps = 3;
    private const int MaxSteps = 9;

    public override string Name => KindName;

    public override string Label => "Put in order";

    public override QuestionGroup Group => QuestionGroup.Ordering;

    public override string AuthoringHint => "Number the steps in the correct order.";

    public override ImmutableArray<string> Keys => [Before];

    internal override Question? Read(QuestionFile file)
    {
        var list = PromptEnd.Take<ListBlock>(
            file, list => list.IsOrdered, "numbered list", "Write the steps in a correct order: 1. first, 2. second.");
        var head = file.Head(file);
        if (list is null)
        {
            return null;
        }

        var items = list.OfType<ListItemBlock>().ToList();
        var steps = items.Select(item => ReadStep(item, file)).ToImmutableArray();
        var texts = steps.Zip(items, (step, item) => (step.Text, file.Body.LineOf(item)));
        PromptEnd.CheckCount(steps.Length, MinSteps, MaxSteps, "steps", file.Body.LineOf(list), file.Faults);
        PromptEnd.CheckTexts(texts, "step", file.Faults);
        var pairs = file.Fields.Has(Before) ? ReadPairs(steps.Length, file) : StepPairs.Chain(steps.Length);
        return new OrderQuestion(head, steps, pairs);
    }

    public override string ToSubmission(string shown, ImmutableArray<int> order) =>
        Positions.Reorder(shown, Enumerable.Range(0, order.Length).Select(step => order.IndexOf(step)));

    protected override int EstimateMinutes(OrderQuestion question) => 2;

    protected override double ComputeGuessChance(OrderQuestion question) =>
        question.Pairs.CountOrders(question.Steps.Length)
        / Arrangements.Count(question.Steps.Length, question.Steps.Length);

    protected override TypedInput? GetTypedInput(OrderQuestion question) => null;

    protected override IEnumerable<QuestionOption> ListOptions(OrderQuestion question, ImmutableArray<int> order) => [];

    protected override IEnumerable<RichText> ListSpokenOptions(OrderQuestion question, ImmutableArray<int> order) =>
        order.Select(index => question.Steps[index].Text);

    protected override IEnumerable<RichText> ListRows(OrderQuestion question) => [];

    protected override string DescribeKey(OrderQuestion question, ImmutableArray<RichText> options) =>
        string.Join(", ", question.Steps.Select(step => OptionLetters.Get(options, step.Text)));

    protected override string FromResponse(OrderQuestion question, string response, ImmutableArray<int> order) =>
        Positions.Reorder(response, order);

    protected override IEnumerable<string> ListParts(OrderQuestion question) =>
        question.Steps.Select(step => step.Text.Plain);

    protected override string? MapResponse(OrderQuestion corrected, string response, PartMap parts) =>
        parts.Reorder(response, ',');

    private static OrderStep ReadStep(ListItemBlock item, QuestionFile file)
    {
        var quotes = item.OfType<QuoteBlock>().ToList();
        if (quotes.Count > 1)
        {
            file.Faults.Add(file.Body.LineOf(quotes[1]), "This step has two block quotes.", "Merge them.");
        }

        var text = file.Body.RenderInline([.. item.Where(block => block is not QuoteBlock)]);
        var comment = quotes.Count > 0 ? Comment.Take(quotes[0], file) : null;
        return new OrderStep(text, comment?.Misconception, comment?.Feedback);
    }

    private static StepPairs ReadPairs(int steps, QuestionFile file)
    {
        var pairs = new List<(int, int)>();
        var written = file.Fields.Texts(Before);
        if (written.IsEmpty)
        {
            file.Faults.Add(
                file.Fields.LineOf(Before),
                "No step has to come before another.",
                "Name pairs such as [1 < 3], or remove the key to accept only the listed order.");
        }

        foreach (var (line, text) in written)
        {
            var numbers = text.Split('<').Select(ParseNumber).ToList();
            if (numbers.Count < 2 || numbers.Contains(null))
            {
                file.Faults.Add(line, $"\"{text}\" isn't a pair of steps.", "Write it like 1 < 3.");
            }
            else if (numbers.Any(number => number < 1 || number > steps))
            {
                file.Faults.Add(line, $"\"{text}\" names a step that doesn't exist.", $"Steps are 1 to {steps}.");
            }
            else if (numbers.Zip(numbers.Skip(1)).Any(pair => pair.First >= pair.Second))
            {
                file.Faults.Add(
                    line,
                    $"\"{text}\" contradicts the list.",
                    "The list itself must be in a correct order: move the steps, or reverse the pair.");
            }
            else
            {
                pairs.AddRange(numbers.Zip(numbers.Skip(1), (first, second) => (first!.Value - 1, second!.Value - 1)));
            }
        }

        return StepPairs.Of(steps, pairs);
    }

    private static int? ParseNumber(string text) =>
        int.TryParse(text.Trim(), NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}

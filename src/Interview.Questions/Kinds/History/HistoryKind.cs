using System.Collections.Immutable;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Reading;
using Interview.Simulation.Scenarios.Drills;
using Markdig.Syntax;

namespace Interview.Questions.Kinds.History;

/// <summary>A drill with a history in a block of code, and what is asked about it.</summary>
internal sealed class HistoryKind : UnshuffledKind<HistoryQuestion>
{
    public const string KindName = "history";

    private const string Asks = "asks";
    private const string FenceInfo = "history";
    private const string Linearizable = "linearizable";
    private const string Consistency = "consistency";
    private const string Anomaly = "anomaly";
    private const string BlockAdvice = $"Write one block that begins with ```{FenceInfo} and ends with ```.";

    public override string Name => KindName;

    public override string Label => "Name the anomaly";

    public override QuestionGroup Group => QuestionGroup.Simulation;

    public override string? AuthoringHint => null;

    public override ImmutableArray<string> Keys => [Asks];

    internal override Question? Read(QuestionFile file)
    {
        var asks = file.Fields.Text(Asks);
        var line = file.Fields.LineOf(Asks);
        var head = file.Head(file);
        if (asks is not (Linearizable or Consistency or Anomaly or ""))
        {
            file.Faults.Add(line, $"\"{asks}\" cannot be asked.", $"Write {Linearizable}, {Consistency} or {Anomaly}.");
        }

        var history = FindHistoryBlock(file);
        if (history is null || asks.Length == 0)
        {
            return null;
        }

        var drill = CreateDrill(asks, history, file);
        return drill is null ? null : new HistoryQuestion(head, line, drill);
    }

    protected override int EstimateMinutes(HistoryQuestion question) => DrillQuestion.UsualMinutes;

    protected override double ComputeGuessChance(HistoryQuestion question) => 1.0 / question.Drill.Words.Length;

    protected override TypedInput? GetTypedInput(HistoryQuestion question) => null;

    protected override IEnumerable<QuestionOption> ListOptions(HistoryQuestion question, ImmutableArray<int> order) =>
        QuestionOption.FromWords(question.Drill.Words.Select(word => (word.Name, word.Label)));

    protected override IEnumerable<RichText> ListSpokenOptions(HistoryQuestion question, ImmutableArray<int> order) =>
        question.Drill.Words.Select(word => RichText.Of(word.Label));

    protected override IEnumerable<string> ListParts(HistoryQuestion question) => [];

    protected override string? MapResponse(HistoryQuestion corrected, string response, PartMap parts) => response;

    /// <summary>Returns the prompt's only history, or reports an error and returns null.</summary>
    private static FencedCodeBlock? FindHistoryBlock(QuestionFile file)
    {
        var blocks = file.Prompt.OfType<FencedCodeBlock>().Where(block => block.Info == FenceInfo).ToList();
        if (blocks.Count == 0)
        {
            file.Faults.Add(file.BodyLine, "The prompt has no history.", BlockAdvice);
            return null;
        }

        if (blocks.Count > 1)
        {
            file.Faults.Add(file.Body.LineOf(blocks[1]), "The prompt has several histories.", BlockAdvice);
            return null;
        }

        return blocks[0];
    }

    private static HistoryDrill? CreateDrill(string asks, FencedCodeBlock history, QuestionFile file)
    {
        try
        {
            var text = history.Lines.ToString();
            return asks == Anomaly ? new AnomalyDrill(text) : new ConsistencyDrill(text, asks == Consistency);
        }
        catch (FormatException malformed)
        {
            file.Faults.Add(
                file.Body.LineOf(history), $"The history cannot be read. {malformed.Message}", "Correct the block.");
            return null;
        }
    }
}

using System.Collections.Immutable;
using Interview.Questions.Reading;
using Markdig.Extensions.Tables;

namespace Interview.Questions.Kinds.Match;

/// <summary>A table of items, their matches, and the reasons.</summary>
internal sealed class MatchKind : QuestionKind<MatchQuestion>
{
    public const string KindName = "match";

    private const int MinEntries = 2;
    private const int MaxEntries = 9;

    public override string Name => KindName;

    public override string Label => "Match";

    public override QuestionGroup Group => QuestionGroup.Matching;

    public override string AuthoringHint => "Each row of the table is a pair.";

    public override ImmutableArray<string> Keys => [];

    internal override Question? Read(QuestionFile file)
    {
        var table = PromptEnd.Take<Table>(
            file, _ => true, "table", "Add one, with the items on the left and their matches on the right.");
        var head = file.Head(file);
        if (table is null)
        {
            return null;
        }

        var line = file.Body.LineOf(table);
        var rows = table.OfType<TableRow>().Select(row => ReadCells(row, file)).ToList();
        var header = rows[0];
        if (header.Texts.Length is not (2 or 3))
        {
            file.Faults.Add(
                line, $"The table has {header.Texts.Length} columns.", "Give it two, or a third that says why.");
            return null;
        }

        var entries = rows.Skip(1).ToList();
        foreach (var entry in entries.Where(entry => entry.Right.Plain.Length == 0))
        {
            file.Faults.Add(entry.Line, "The right cell of this row is empty.", "Add the match for the left cell.");
        }

        var partners = entries.Select(entry => entry.Right)
            .DistinctBy(text => text.Plain, StringComparer.Ordinal)
            .ToImmutableArray();
        var items = entries.Where(entry => entry.Left.Plain.Length > 0).ToList();
        PromptEnd.CheckTexts(items.Select(entry => (entry.Left, entry.Line)), "left cell", file.Faults);
        PromptEnd.CheckCount(items.Count, MinEntries, MaxEntries, "rows to match", line, file.Faults);
        PromptEnd.CheckCount(partners.Length, MinEntries, MaxEntries, "different right cells", line, file.Faults);
        CheckDistractors(entries, file.Faults);
        return new MatchQuestion(head, header.Right.Plain, [.. items.Select(entry => entry.AsRow(partners))], partners);
    }

    public override string ToSubmission(string shown, ImmutableArray<int> order) => Positions.ToFile(shown, order);

    protected override int EstimateMinutes(MatchQuestion question) => 2;

    protected override double ComputeGuessChance(MatchQuestion question) =>
        1 / Arrangements.Count(question.Partners.Length, question.Rows.Length);

    protected override TypedInput? GetTypedInput(MatchQuestion question) => null;

    protected override IEnumerable<QuestionOption> ListOptions(MatchQuestion question, ImmutableArray<int> order) => [];

    protected override IEnumerable<RichText> ListSpokenOptions(MatchQuestion question, ImmutableArray<int> order) =>
        order.Select(index => question.Partners[index]);

    protected override IEnumerable<RichText> ListRows(MatchQuestion question) => question.Rows.Select(row => row.Text);

    protected override string DescribeKey(MatchQuestion question, ImmutableArray<RichText> options) =>
        string.Join(", ", question.Rows.Select(
            (row, index) => $"{index + 1}{OptionLetters.Get(options, question.Partners[row.Partner])}"));

    protected override string FromResponse(MatchQuestion question, string response, ImmutableArray<int> order) =>
        Positions.Map(response, partner => Positions.Format(order.IndexOf(partner)));

    protected override IEnumerable<string> ListParts(MatchQuestion question) =>
        question.Partners.Select(partner => partner.Plain);

    protected override string? MapResponse(MatchQuestion corrected, string response, PartMap parts)
    {
        if (!corrected.Rows.All(row => parts.WasAsked(row.Partner)))
        {
            return null;
        }

        // The rows are numbered after the partners.
        return parts.Reorder(
            parts.MapPositions(response), ',', firstBefore: parts.Asked.OptionCount, firstAfter: corrected.OptionCount);
    }

    private static void CheckDistractors(List<Entry> entries, FaultList faults)
    {
        foreach (var distractorRow in entries.Where(entry => entry.Left.Plain.Length == 0))
        {
            if (entries.Any(entry => entry != distractorRow && entry.Right.Plain == distractorRow.Right.Plain))
            {
                faults.Add(
                    distractorRow.Line,
                    "This row has no left cell, and its right cell is a duplicate.",
                    "Remove the row, or write a distractor that matches nothing.");
            }
        }
    }

    private static Entry ReadCells(TableRow row, QuestionFile file) =>
        new([.. row.OfType<TableCell>().Select(cell => file.Body.RenderInline([.. cell]))], file.Body.LineOf(row));

    private sealed record Entry(ImmutableArray<RichText> Texts, int Line)
    {
        public RichText Left => Texts[0];

        public RichText Right => Texts.Length > 1 ? Texts[1] : RichText.Of("");

        public MatchRow AsRow(ImmutableArray<RichText> partners)
        {
            var reason = Texts.Length > 2 && Texts[2].Plain.Length > 0 ? Texts[2] : null;
            var partnerIndex = partners.Select(text => text.Plain).ToList().IndexOf(Right.Plain);
            return new MatchRow(Left, partnerIndex, reason);
        }
    }
}

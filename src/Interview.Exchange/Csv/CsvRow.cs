using System.Collections.Frozen;
using Interview.Exchange.Items;

namespace Interview.Exchange.Csv;

/// <summary>The columns, and the rows that a question fills.</summary>
internal static class CsvRow
{
    public const string Id = "id";
    public const string Kind = "kind";
    public const string Title = "title";
    public const string Text = "text";
    public const string Right = "right";
    public const string Partner = "partner";
    public const string Feedback = "feedback";
    public const string Explanation = "explanation";
    public const string Tags = "tags";
    public const string Unit = "unit";
    public const string Tolerance = "tolerance";
    public const string Words = "words";
    public const string Before = "before";

    public const string Yes = "yes";
    public const string No = "no";

    // Spreadsheets save TRUE and FALSE in their own language.
    private static readonly FrozenSet<string> YesWords = Set(
        "yes y true 1 x ✓ ✔ right correct ja oui sí sì sim WAHR VRAI VERDADERO VERDADEIRO VERO WAAR SANT SANN SAND "
        + "TOSI PRAWDA PRAVDA IGAZ DOĞRU ИСТИНА ІСТИНА ΑΛΗΘΕΣ");

    private static readonly FrozenSet<string> NoWords = Set(
        "no n false 0 - wrong incorrect nein nee non não FALSCH FAUX FALSO ONWAAR FALSKT USANN FALSK EPÄTOSI FAŁSZ "
        + "NEPRAVDA HAMIS YANLIŞ ЛОЖЬ ХИБНІСТЬ ΨΕΥΔΕΣ");

    /// <summary>The names of the columns.</summary>
    public static IReadOnlyList<string> Header { get; } =
        [Id, Kind, Title, Text, Right, Partner, Feedback, Explanation, Tags, Unit, Tolerance, Words, Before];

    /// <summary>Normalizes the spellings of yes and no. Other text is only lowercased.</summary>
    public static string Judgement(string cell)
    {
        if (YesWords.Contains(cell))
        {
            return Yes;
        }

        return NoWords.Contains(cell) ? No : cell.ToLowerInvariant();
    }

    /// <summary>The row of a question and those of its parts.</summary>
    public static IEnumerable<IReadOnlyList<string>> FromItem(Item item)
    {
        yield return
        [
            item.Id, item.Kind, item.Title, item.Prompt, "", "", "", item.Explanation, JoinLines(item.Tags), item.Unit,
            item.Tolerance == 0 ? "" : BankItem.FormatNumber(item.Tolerance),
            JoinLines(item.Words),
            JoinLines(item.Before),
        ];
        foreach (var part in item.Parts)
        {
            yield return
                ["", "", "", part.Text, part.IsRight ? Yes : No, part.Partner, part.Feedback, "", "", "", "", "", ""];
        }
    }

    private static FrozenSet<string> Set(string words) =>
        words.Split(' ').ToFrozenSet(StringComparer.OrdinalIgnoreCase);

    private static string JoinLines(IEnumerable<string> values) => string.Join('\n', values);
}

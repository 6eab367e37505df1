using System.Text.RegularExpressions;
using System.Xml.Linq;
using Interview.Simulation.Programs;
using Interview.Simulation.Races;
using static Interview.Playback.Races.Html;

namespace Interview.Playback.Races;

/// <summary>Writes a board as a CSS grid, with the shared values between the clients. See race.css.</summary>
/// <param name="board">The run, which may be unfinished.</param>
public sealed partial class RaceBoardWriter(RaceBoard board)
{
    /// <summary>Adds the verdict and the current step. Null in a drill, where the learner builds the run.</summary>
    public RaceView? View { get; init; }

    public bool CanMove { get; init; }

    private ConcurrentProgram Program => board.Run.Program;

    private int LeftLanes => Program.Threads.Length / 2;

    private bool HasFailed => View is { IsExcerpt: false, Summary.RunOutcome: RaceOutcome.Fails };

    /// <summary>The first row that hasn't been played yet.</summary>
    private int? NextRow => View?.Selection.Step is { } step ? board.Cards.ElementAtOrDefault(step)?.FirstRow : null;

    public XElement Write()
    {
        var cards = board.Cards.Select((card, index) => (Row: card.FirstRow, Element: WriteCard(card, index)));
        var values = board.Cards.Where(card => card.LastRow is not null)
            .Select(card => (Row: card.LastRow!.Value, Element: WriteValues(card)));
        var notes = board.Notes.Select(note => (note.Row, Element: WriteNote(note)));
        var rightLanes = Program.Threads.Length - LeftLanes;
        return Element(
            "div",
            "race-board",
            Attribute("role", "group"),
            Attribute("aria-label", "Statements in time order"),
            Attribute("tabindex", CanMove || View is null ? null : 0), // It may scroll, and has no buttons.
            Attribute("style", $"--left:{LeftLanes};--right:{rightLanes};--values:{Math.Max(1, board.Columns.Length)}"),
            Attribute("data-crowded", Program.Threads.Length > 2 || board.Columns.Length > 2),
            Attribute("data-stacks", Program.Threads.Length > 2 || board.Columns.Length > 1),
            Attribute("data-failed", HasFailed),
            Attribute("data-step", View?.Selection.Step),
            Program.Threads.Select((_, client) => Element("b", "race-client", Place(client, 1, 1), GetName(client))),
            board.Columns.Select(WriteColumn),
            cards.Concat(values).Concat(notes).OrderBy(item => item.Row).Select(item => item.Element),
            View is { IsExcerpt: false } ? WriteEnding(View.Summary) : null);
    }

    /// <summary>Gives each clause an element, so that lines break between clauses.</summary>
    internal static XElement WriteCommand(Command command)
    {
        var keyClauses = command.KeyClause is { } key ? ClauseBreakRegex().Split(key) : [];
        return Element(
            "code",
            command.Target == CommandTarget.Application ? "race-local" : null,
            ClauseBreakRegex().Split(command.Text).Select(clause =>
                new object[] { Element(keyClauses.Any(clause.Contains) ? "mark" : "span", null, clause), " " }));
    }

    [GeneratedRegex(" (?=(?:FROM|SET|WHERE|AND|ORDER|FOR|ON|RETURNING|then) )", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex ClauseBreakRegex();

    private IEnumerable<XElement> WriteColumn(RaceColumn column, int index)
    {
        yield return Element(
            "p",
            "race-column",
            PlaceInColumn(index, 1, 1),
            Element("code", null, column.Name),
            ScreenReaderText(" starts at "),
            Element("b", "race-value", column.Read(board.Run.System.Initial).Text));
        yield return Element("i", "race-spine", PlaceInColumn(index, firstRow: 2, lastRow: board.LastRow + 1));
        foreach (var (client, firstRow, lastRow) in board.ListLocks(index).Where(span => !IsUnplayed(span.FirstRow)))
        {
            var shownUntil = NextRow is { } nextRow ? Math.Min(lastRow, nextRow - 1) : lastRow;
            yield return Element(
                "i", "race-lock", Attribute("data-client", client), PlaceInColumn(index, firstRow, shownUntil));
        }
    }

    private XElement WriteCard(RaceCard card, int index)
    {
        var earlierCards = board.Cards.Take(index).Count(other => other.Client == card.Client);
        var key = $"{card.Client}-{earlierCards}";
        var result = card is { Commands: [], Result: "" } ? "Does other work" : card.Result;
        var hasMoves = CanMove && View!.Moves[index] is not (null, null);
        return Element(
            "div",
            card.LastRow == card.FirstRow ? "race-card race-short" : "race-card",
            Place(card.Client, card.FirstRow, card.LastRow ?? board.LastRow),
            Attribute("data-card", key),
            Attribute("data-kind", card.Kind),
            Element(
                "p", "race-code", Element("b", null, $"{GetName(card.Client)} "), card.Commands.Select(WriteCommand)),
            card.WaitsFor is { } holder
                ? Element("p", "race-wait", Element("span", null, $"Waits for {GetName(holder)}"))
                : null,
            card.LastRow is { } row
                ? Element("p", "race-reply", Attribute("data-later", IsUnplayed(row)), result)
                : null,
            hasMoves ? WriteMoves(card, index, key) : null);
    }

    private XElement[] WriteMoves(RaceCard card, int index, string key)
    {
        var (earlier, later) = View!.Moves[index];
        var step = $"step {index + 1} of {board.Cards.Count}, {GetName(card.Client)}: {card.Result}";
        return
        [
            Element(
                "button",
                "race-grip",
                Attribute("type", "button"),
                Attribute("data-focus", key),
                Attribute("aria-expanded", "false"),
                Attribute("aria-keyshortcuts", "ArrowUp ArrowDown"),
                ScreenReaderText($"Move {step}")),
            Element(
                "span",
                "race-moves",
                Button($"{key}-earlier", earlier, "Earlier", ScreenReaderText($": {step}")),
                Button($"{key}-later", later, "Later", ScreenReaderText($": {step}"))),
        ];
    }

    private XElement WriteValues(RaceCard card) => Element(
        "p",
        "race-values",
        Place(card.Client, card.LastRow!.Value, card.LastRow.Value),
        Attribute("data-kind", card.Kind),
        card.Values.Select((value, column) => WriteValue(card, value, column)));

    /// <summary>Whether this is the last write to any of the values that end up wrong.</summary>
    private bool IsFinalMistake(RaceCard card, int column)
    {
        if (!HasFailed || !IsWrongWrite(card, column))
        {
            return false;
        }

        return !board.Cards.Any(later => later.LastRow > card.LastRow && HasWrongWrite(later));
    }

    private bool HasWrongWrite(RaceCard card) =>
        Enumerable.Range(0, card.Values.Length).Any(column => IsWrongWrite(card, column));

    private bool IsWrongWrite(RaceCard card, int column) =>
        card.Values[column].IsSaved
        && View!.Summary.WrongNames.Contains(board.Columns[column].Name, StringComparer.Ordinal);

    private XElement WriteValue(RaceCard card, RaceValue value, int column)
    {
        // A reader doesn't see another client's uncommitted value.
        var isPending = value.Writer is not null && (card.Kind != RaceCardKind.Read || value.Writer == card.Client);
        var status = "";
        if (isPending)
        {
            status += ", not committed";
        }

        if (value.Holder is { } holder)
        {
            status += $", locked by {GetName(holder)}";
        }

        return Element(
            "b",
            "race-value",
            Attribute("data-client", isPending ? value.Writer : null),
            Attribute("data-saved", value.IsSaved && !isPending),
            Attribute("data-wrong", !isPending && IsFinalMistake(card, column)),
            ScreenReaderText($"{board.Columns[column].Name}: "),
            isPending ? value.Uncommitted : value.Text,
            ScreenReaderText($"{status}. "));
    }

    private XElement WriteNote(StaleNote note) => Element(
        "p",
        "race-note",
        Place(note.Client, note.FirstRow, note.Row, $";--own-row:{note.OwnRow}"),
        Element("span", null, Attribute("data-later", IsUnplayed(note.Row)), note.Text));

    private XElement WriteEnding(RaceSummary summary) => Element(
        "p",
        "race-ending",
        Attribute("style", $"grid-row:{board.LastRow + 1};--row:{board.LastRow + 1}"),
        Attribute("data-later", NextRow is not null),
        Attribute("data-result", summary.ToOutcome(summary.RunOutcome)),
        Element("span", null, "Ends at "),
        board.Columns.Select((column, index) => Element(
            "b",
            "race-value",
            PlaceInColumn(index, 1, 1),
            ScreenReaderText($" {column.Name}: "),
            column.Read(board.Run.Last).Text)),
        Element("strong", null, $" {summary.Ending}"));

    private XAttribute?[] Place(int client, int firstRow, int lastRow, string style = "") =>
    [
        Attribute("style", $"grid-row:{firstRow}/{lastRow + 1};--row:{firstRow}{style}"),
        Attribute("data-client", client),
        Attribute("data-right", client >= LeftLanes),
        Attribute("data-later", IsUnplayed(firstRow)),
    ];

    private static XAttribute? PlaceInColumn(int column, int firstRow, int lastRow) =>
        Attribute("style", $"grid-row:{firstRow}/{lastRow + 1};grid-column:value {column + 1}");

    private bool IsUnplayed(int row) => NextRow is { } nextRow && row >= nextRow;

    private string GetName(int client) => Program.GetName(client);
}

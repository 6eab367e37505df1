using System.Collections.Immutable;
using Interview.Playback.Narrators;
using Interview.Playback.Runs;
using Interview.Simulation;
using Interview.Simulation.Races;

namespace Interview.Playback.Races;

/// <summary>What a race widget shows for one selection.</summary>
public sealed class RaceView
{
    /// <summary>Runs the selected order, or the closest one that's possible.</summary>
    /// <param name="opening">The order to show until the user picks one. Defaults to the race's example.</param>
    public RaceView(Race race, RaceSelection selection, Sequence<int>? opening = null)
    {
        Race = race;
        var isChosen = selection.Order.Count > 0;
        Run = race.Run(isChosen ? selection.Order : opening ?? race.Example);
        int? clampedStep = selection.Step is { } step ? Math.Clamp(step, 1, Run.Order.Count) : null;
        Selection = new RaceSelection(isChosen ? Run.Order : [], clampedStep);
        Board = new RaceBoard(Run);
        Summary = new RaceSummary(race, Run);
    }

    public Race Race { get; }

    public RaceRun Run { get; }

    /// <summary>The selection in canonical form.</summary>
    public RaceSelection Selection { get; }

    public RaceBoard Board { get; }

    public RaceSummary Summary { get; }

    /// <summary>Explains a setting, or what the picture leaves out.</summary>
    public string Note { get; init; } = "";

    /// <summary>Whether it shows only part of a larger run, so that its own orders and verdict don't apply.</summary>
    public bool IsExcerpt { get; init; }

    public ImmutableArray<OrderGroup> Tiles => Race.Orders.IsEmpty ? Race.Groups : Race.Orders;

    /// <summary>The order that results from moving each card, where that's possible.</summary>
    public IReadOnlyList<(RaceSelection? Earlier, RaceSelection? Later)> Moves =>
        field ??= [.. Run.Order.Select((_, card) => (Move(card, direction: -1), Move(card, direction: 1)))];

    public RaceSelection PreviousStep => Selection with { Step = Selection.Step > 1 ? Selection.Step - 1 : null };

    /// <summary>Stepping wraps around: after the last step comes the result, and then the first step.</summary>
    public RaceSelection NextStep =>
        Selection with { Step = Selection.Step == Run.Order.Count ? null : (Selection.Step ?? 0) + 1 };

    /// <summary>Adds the selection to a result. While stepping, the headline describes the step instead.</summary>
    internal ScenarioResult Apply(ScenarioResult result)
    {
        var (sentence, detail) =
            Selection.Step is { } step ? DescribeStep(step - 1) : (result.Sentence, result.Formula);
        return result with
        {
            Sentence = sentence,
            Formula = detail,
            Selection = Selection.ToString(),
            Taps = [.. ListNeighbors().Distinct().Select(neighbor => $"{ScenarioState.SelectionKey}={neighbor}")],
        };
    }

    /// <summary>Describes a card as it's sent, and then its effects on the other clients.</summary>
    internal (string Sentence, string Detail) DescribeStep(int index)
    {
        var card = Board.Cards[index];
        var end = Board.Cards.ElementAtOrDefault(index + 1)?.FirstRow ?? int.MaxValue;
        var resumed = Board.Cards
            .Where(other => other.WaitsFor is not null && other.LastRow > card.FirstRow && other.LastRow < end)
            .Select(other => $"{GetName(other.Client)} stops waiting. {other.Result}.");
        var stale = Board.Notes.Where(note => note.Row >= card.FirstRow && note.Row < end)
            .Select(note => $"{note.Text}.");
        var sentence = card switch
        {
            { WaitsFor: { } holder } => $"{GetName(card.Client)} waits for {GetName(holder)}'s lock.",
            { Result: "" } => $"{GetName(card.Client)} takes a step.",
            _ => $"{GetName(card.Client)}: {card.Result}.",
        };
        return (sentence, string.Join(' ', resumed.Concat(stale)));
    }

    private string GetName(int client) => Race.Program.GetName(client);

    /// <summary>Lists the selections that are one tap away.</summary>
    private List<RaceSelection> ListNeighbors()
    {
        var neighbors = Moves.SelectMany(move => new[] { move.Earlier, move.Later }).OfType<RaceSelection>().ToList();
        if (!IsExcerpt)
        {
            neighbors.AddRange(Tiles.Select(tile => new RaceSelection(tile.Example)));
        }

        neighbors.Add(NextStep);
        neighbors.Add(PreviousStep);
        return neighbors;
    }

    private RaceSelection? Move(int card, int direction)
    {
        if (IsExcerpt)
        {
            return null;
        }

        return Run.Move(card, direction) is { } order ? new RaceSelection(order) : null;
    }
}

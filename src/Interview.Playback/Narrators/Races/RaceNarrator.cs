using System.Collections.Immutable;
using Interview.Playback.Drawing;
using Interview.Playback.Races;
using Interview.Questions.Stories;
using Interview.Simulation;
using Interview.Simulation.Programs;
using Interview.Simulation.Races;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Narrators.Races;

/// <summary>Shows a scenario in the race widget. A subclass writes the program for the current settings.</summary>
/// <remarks>
/// The scenario's own model has a fixed number of steps per client, which its facts, run links, and stored drill
/// answers depend on. The widget's program has a card for each round trip instead, and no bookkeeping rows.
/// </remarks>
public abstract class RaceNarrator : Narrator
{
    /// <summary>More than enough turns for any retries that the model does within a client's last step.</summary>
    private const int ExtraTurns = 8;
    private const int MaxSceneCards = 3;

    public string Program => Declarations + string.Concat(Clients.Select(FormatThread));

    public RaceView View => field ??= CreateView();

    protected abstract string Declarations { get; }

    protected abstract int ClientCount { get; }

    /// <summary>Whether <see cref="ListSteps"/> has one entry for each step of the scenario's model.</summary>
    protected virtual bool MatchesModel => true;

    /// <summary>The order to open on: the scenario's failing run, or null to let the race choose one.</summary>
    protected virtual Sequence<int>? OpeningOrder => InvariantHolds ? null : Replay(Run.Id.Choices)?.Order;

    /// <summary>Says what the picture leaves out, or null if it shows the whole run.</summary>
    protected virtual string? ExcerptNote => null;

    /// <summary>Anything else that the reader needs to know about this program.</summary>
    protected virtual string Remark => "";

    /// <summary>The number of interleavings that questions about these settings refer to, if any.</summary>
    protected virtual double? Interleavings => GetFact("schedules");

    protected override ImmutableArray<StageRow> Rows =>
        [new(IsCircle: false, [.. Clients.Select(client => new StageNode(GetName(client), ""))])];

    private IEnumerable<int> Clients => Enumerable.Range(0, ClientCount);

    public static bool Narrates(IScenario scenario) => GetNarratorType(scenario.Id).IsSubclassOf(typeof(RaceNarrator));

    /// <summary>Creates a scenario's narrator, or returns null if the scenario isn't a race.</summary>
    public static RaceNarrator? Find(IScenario scenario, Settings settings, RunWording? wording = null)
    {
        if (!Narrates(scenario))
        {
            return null;
        }

        return (RaceNarrator)Create(story: null, settings, scenario.Run(settings, seed: 1), wording: wording);
    }

    public sealed override ScenarioResult Summarize() => View.Apply(Conclude(View.Summary.Summarize()));

    public override StageScene Draw(Situation situation) => new RaceScene(
        [.. Clients.Select(GetName)],
        [
            .. View.Board.Cards.Take(MaxSceneCards).Select(card => new RaceSceneCard(
                card.Client, string.Join(' ', card.Commands.Select(command => command.Text)), card.Result)),
        ]);

    /// <summary>Runs the cards for some choices in the scenario's model. Null if the model has other steps.</summary>
    public RaceRun? Replay(IEnumerable<ushort> choices)
    {
        if (!MatchesModel)
        {
            return null;
        }

        var order = ListTurns(choices).SelectMany(turn => Enumerable.Repeat(turn.Client, turn.Cards));
        return RaceRun.Start(RaceRun.CreateSystem(ProgramText.Parse(Program)), order);
    }

    /// <summary>For each choice in the scenario's model, who acts, and with how many cards at most.</summary>
    public IEnumerable<(int Client, int Cards)> ListTurns(IEnumerable<ushort> choices)
    {
        var remaining = Clients.Select(client => new Queue<string>(ListSteps(client))).ToList();
        foreach (var choice in choices)
        {
            // A choice is an index among the clients that have steps left.
            var (client, steps) = remaining.Index().Where(entry => entry.Item.Count > 0).ElementAt(choice);
            var cards = steps.Dequeue().Split('\n', StringSplitOptions.RemoveEmptyEntries).Length;
            yield return (client, steps.Count == 0 ? cards + ExtraTurns : cards);
        }
    }

    /// <summary>Turns a slot's text into the name of a table or column.</summary>
    protected static string ToIdentifier(string text, string fallback)
    {
        var name = text.ToLowerInvariant().Replace(' ', '_');
        var isReserved = name is "name" or "processed";
        return name.Length > 2 && !isReserved && ProgramRules.IsName(name) ? name : fallback;
    }

    /// <summary>Gets a slot whose text is safe inside a program's label.</summary>
    protected Slot GetLabelSlot(string name, string defaultValue)
    {
        var slot = GetSlot(name, defaultValue);
        return slot with { Value = slot.Value.Replace('"', '\'').ReplaceLineEndings(" ").Trim() };
    }

    protected abstract string GetName(int client);

    /// <summary>Lists a client's steps. Each has one line per card, and may have none.</summary>
    protected abstract IEnumerable<string> ListSteps(int client);

    /// <summary>Adds what the scenario knows beyond the program to its result.</summary>
    protected virtual ScenarioResult Conclude(ScenarioResult result) => result;

    protected override IEnumerable<Moment> BuildMoments() => View.Board.Cards
        .Select((_, index) => View.DescribeStep(index))
        .Prepend((Sentence: "Nothing has been sent yet.", Detail: ""))
        .Select(step => new Moment(step.Sentence, step.Detail, [], IsKept: null, Event: null));

    private string FormatThread(int client) =>
        $"\nthread {RaceSelection.GetLetter(client)} \"{GetName(client)}\"\n{string.Join('\n', ListSteps(client))}";

    private RaceView CreateView()
    {
        var race = RaceCache.GetOrExplore(Program) ?? throw new InvalidOperationException(RaceCache.TooLargeMessage);
        var selection = RaceSelection.Parse(Selection);
        if (ExcerptNote is not null)
        {
            selection = selection with { Order = [] };
        }

        return new RaceView(race, selection, OpeningOrder)
        {
            IsExcerpt = ExcerptNote is not null,
            Note = ExcerptNote ?? $"{Remark} {ExplainCount(race)}".Trim(),
        };
    }

    private string ExplainCount(Race race)
    {
        // The note is for the scenario's page. Beside an answer, the picture is in a question's words.
        var isBesideAnswer = !ReferenceEquals(Wording, RunWording.Default);
        if (isBesideAnswer || Interleavings is not { } count || count == (double)race.Total)
        {
            return "";
        }

        return $"Questions count {Prose.FormatNumber(count)} interleavings of a fixed number of steps. "
            + "Here, each card is a step, and a connection that waits or stops sends nothing.";
    }
}

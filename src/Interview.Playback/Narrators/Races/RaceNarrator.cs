using System.Collections.Immutable;
using Interview.Playback.Drawing;
using Interview.Playback.Races;
using Interview.Questions.Stories;
using Interview.Simulation.Programs;
using Interview.Simulation.Races;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Narrators.Races;

/// <summary>Shows a scenario in the race widget. A subclass puts the scenario's program into a page's words.</summary>
public abstract class RaceNarrator : Narrator
{
    private const int MaxSceneCards = 3;

    /// <summary>The program's source text, with its labels and messages.</summary>
    public string Text => Program.Format(Messages, GetName);

    public RaceView View => field ??= CreateView();

    protected abstract RaceProgram Program { get; }

    /// <summary>The declarations that word the program's result.</summary>
    protected virtual string Messages => "";

    /// <summary>Says what the picture leaves out, or null if it shows the whole run.</summary>
    protected virtual string? ExcerptNote => null;

    /// <summary>Anything else that the reader needs to know about this program.</summary>
    protected virtual string Remark => "";

    protected override ImmutableArray<StageRow> Rows =>
        [new(IsCircle: false, [.. Clients.Select(client => new StageNode(GetName(client), ""))])];

    private IEnumerable<int> Clients => Enumerable.Range(0, Program.ClientCount);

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

    /// <summary>Runs the choices of a link or a drill.</summary>
    public RaceRun Replay(IEnumerable<ushort> choices) => RaceRun.Replay(View.Race.System, choices);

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

    /// <summary>Adds what the scenario knows beyond the program to its result.</summary>
    protected virtual ScenarioResult Conclude(ScenarioResult result) => result;

    protected override IEnumerable<Moment> BuildMoments() => View.Board.Cards
        .Select((_, index) => View.DescribeStep(index))
        .Prepend((Sentence: "Nothing has been sent yet.", Detail: ""))
        .Select(step => new Moment(step.Sentence, step.Detail, [], IsKept: null, Event: null));

    private RaceView CreateView()
    {
        var race = RaceCache.GetOrExplore(Text) ?? throw new InvalidOperationException(RaceCache.TooLargeMessage);
        var selection = RaceSelection.Parse(Selection);
        if (ExcerptNote is not null)
        {
            selection = selection with { Order = [] };
        }

        return new RaceView(race, selection, opening: ((RaceWitnesses)Run.Result!).Example)
        {
            IsExcerpt = ExcerptNote is not null,
            Note = ExcerptNote ?? Remark,
        };
    }
}

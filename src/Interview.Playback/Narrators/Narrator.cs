using System.Collections.Frozen;
using System.Collections.Immutable;
using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Playback.Widgets;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators;

/// <summary>
/// Draws and narrates a scenario's runs under any settings, with one story per outcome that uses the run's numbers.
/// It's discovered by name: <c>RaftElectionNarrator</c> narrates <c>raft-election</c>.
/// </summary>
public abstract class Narrator
{
    private static readonly FrozenDictionary<string, Type> TypesByName = typeof(Narrator).Assembly.GetTypes()
        .Where(type => type.IsSubclassOf(typeof(Narrator)) && !type.IsAbstract)
        .ToFrozenDictionary(type => type.Name, StringComparer.OrdinalIgnoreCase);

    protected Settings Settings { get; private set; } = null!;

    protected ScenarioRun Run { get; private set; } = null!;

    /// <summary>The verdict for the invariant that the stage displays.</summary>
    public InvariantVerdict Verdict { get; private set; } = null!;

    protected bool InvariantHolds => Verdict.Holds;

    /// <summary>The events of the run, in order.</summary>
    protected IReadOnlyList<RunEvent> Events => field ??= RunEvent.CreateAll(Run.Trace);

    /// <summary>The events that the picture shows.</summary>
    public virtual Trace Trace => Run.Trace;

    /// <summary>Renames the nodes of a steered run, so that it starts from the user's selection.</summary>
    public virtual IEnumerable<KeyValuePair<string, string>> SteeredNames => [];

    /// <summary>Describes a failure that's possible with these settings, but too rare for a search to try.</summary>
    public virtual string? RareFailure => null;

    /// <summary>The setting and value that add a fault to this design, or null.</summary>
    public virtual (string Name, string Value)? FaultSetting => null;

    /// <summary>Whether the run's events are those of the picture, so that the page can list them.</summary>
    public virtual bool ShowsEvents => true;

    /// <summary>The invariant that the picture is about, if it isn't the story's.</summary>
    protected virtual string? Invariant => null;

    protected virtual ImmutableArray<StageRow> Rows => [];

    /// <summary>What the user selected in the picture. It comes from the URL, so it may be invalid.</summary>
    protected string Selection { get; private set; } = "";

    /// <summary>The slots in the result's sentence and formula, and in the picture.</summary>
    public virtual IReadOnlyList<Slot> Slots => [];

    protected RunWording Wording { get; private set; } = null!;

    public static Narrator Create(
        ScenarioStory? story, Settings settings, ScenarioRun run, string selection = "", RunWording? wording = null)
    {
        var narrator = ((Narrator)Activator.CreateInstance(GetNarratorType(run.Id.Scenario))!).ChooseFor(settings);
        narrator.Settings = settings;
        narrator.Run = run;
        narrator.Selection = selection;
        narrator.Wording = wording ?? RunWording.Default;
        var invariant = narrator.Invariant ?? story?.Invariant;
        narrator.Verdict = run.Verdicts.FirstOrDefault(verdict => verdict.Invariant.Name == invariant)
            ?? run.Verdicts.FirstOrDefault(verdict => !verdict.Holds)
            ?? run.Verdicts[0];
        return narrator;
    }

    internal static Type GetNarratorType(string scenarioId) =>
        TypesByName[scenarioId.Replace("-", "", StringComparison.Ordinal) + nameof(Narrator)];

    /// <summary>The result that the widget opens on.</summary>
    public abstract ScenarioResult Summarize();

    /// <summary>Builds the run's story as a sequence of moments.</summary>
    /// <remarks>
    /// Unless a moment carries the verdict, the deciding moment is the first that shows a failure, or else the last.
    /// </remarks>
    internal Situation Narrate(string name)
    {
        var moments = BuildMoments().ToArray();
        var deciding = Array.FindIndex(moments, IsDeciding);
        moments[^1] = moments[^1] with { Event = Events.Count - 1 };
        if (deciding < 0)
        {
            deciding = moments.Length - 1;
        }

        moments[deciding] = WithVerdict(moments[deciding]);
        return new Situation(name, Settings.Query, Rows, [.. moments]);
    }

    /// <summary>Builds the scene that visualizes the run.</summary>
    /// <param name="situation">The story from the scenario's file, or else the narrator's own.</param>
    public abstract StageScene Draw(Situation situation);

    /// <summary>Builds the scene for a widget's result, which is sent again for every change of a setting.</summary>
    public virtual StageScene DrawResult(Situation situation) => Draw(situation);

    /// <summary>Whether a fact or an invariant concerns the picture, and so belongs under "Numbers".</summary>
    public virtual bool IsRelevant(string name) => true;

    /// <summary>Builds a scene that ends before the run is decided, or returns null if there is none.</summary>
    /// <remarks>A question shows it before it's answered, so its data must not include what happens later.</remarks>
    public virtual StageScene? DrawStart() => null;

    /// <summary>Draws the system with as little of its settings as possible, or returns null.</summary>
    public virtual StageScene? DrawSystem() => DrawStart();

    /// <summary>The picture of a run that was steered or found. On its clock, step k ends at time k.</summary>
    /// <param name="run">That run. The narrator's own run is the scenario's example with the same settings.</param>
    /// <param name="steps">One moment for the start and one per step, with stage actions from the trace.</param>
    public virtual StageScene DrawSteered(SteeredRun run, Situation steps) => new ClusterScene(steps);

    /// <summary>The cells that show a variable in a steered run, or null to show it as text.</summary>
    public virtual IEnumerable<string>? ListSteeredCells(StateChange change) => null;

    /// <summary>An event's time on the scene's clock. Defaults to its time in seconds.</summary>
    public virtual double GetTime(int number) => Events[number].Seconds;

    protected abstract IEnumerable<Moment> BuildMoments();

    /// <summary>Hands over to another narrator, for settings that call for a different picture.</summary>
    protected virtual Narrator ChooseFor(Settings settings) => this;

    /// <summary>A moment at a given time on the scene's clock.</summary>
    protected Moment NarrateAt(double time, string happens, string why) =>
        new(happens, why, [], IsKept: null, Events.LastOrDefault(runEvent => GetTime(runEvent.Number) <= time)?.Number)
        {
            At = time,
        };

    /// <summary>A moment that ends with an event.</summary>
    protected Moment NarrateAt(RunEvent last, string happens, string why) =>
        new(happens, why, [], IsKept: null, last.Number) { At = GetTime(last.Number) };

    /// <summary>Turns a result's sentence or formula into plain text, for a moment.</summary>
    protected static string RemoveColors(string markup) => TextSpan.RemoveColors(markup);

    protected Moment WithVerdict(Moment moment) => moment with { IsKept = InvariantHolds };

    /// <summary>Returns the run's outcome. It holds only if every invariant holds and no operation fails.</summary>
    protected DesignOutcome GetOutcome(bool hasFailedOperation = false)
    {
        if (!InvariantHolds)
        {
            return DesignOutcome.Breaks;
        }

        if (hasFailedOperation || Run.Verdicts.Any(verdict => !verdict.Holds))
        {
            return DesignOutcome.Unavailable;
        }

        return DesignOutcome.Holds;
    }

    /// <summary>Like <see cref="GetOutcome"/>, but a good run of an unsafe design is only lucky.</summary>
    protected DesignOutcome JudgeDesign(bool isSafe, bool hasFailedOperation = false) =>
        InvariantHolds && !isSafe ? DesignOutcome.Lucky : GetOutcome(hasFailedOperation);

    protected bool Holds(string invariant) => Run.Verdicts.First(verdict => verdict.Invariant.Name == invariant).Holds;

    /// <summary>A fact with its unit, as a key figure.</summary>
    protected KeyFigure CreateFigure(string label, string fact) =>
        new(label, Prose.Capitalize(FactFormatter.Format(Run.Find(fact)!)));

    protected Slot GetSlot(string name, string defaultValue) =>
        new(name, defaultValue, Wording.Slots.GetValueOrDefault(name, defaultValue));

    protected int GetInt(string setting) => Settings.Whole(setting);

    protected double GetDouble(string setting) => (double)Settings.Number(setting);

    protected bool HasSetting(string setting, string value = Switch.On) => Settings.Text(setting) == value;

    /// <summary>A fact as a number: 1 for yes, and NaN for a word such as "never".</summary>
    protected double GetFact(string name) => Run.Find(name)!.Value switch
    {
        WholeValue whole => whole.Number,
        FractionValue fraction => fraction.Number.ToDouble(),
        DecimalValue number => number.Number,
        YesNoValue answer => answer.IsYes ? 1 : 0,
        WordValue => double.NaN,
    };

    /// <summary>The events of a kind, optionally limited to one lane.</summary>
    protected RunEvent[] GetEvents(TraceEventKind kind, string? lane = null) =>
        [.. Events.Where(runEvent => runEvent.Kind == kind && (lane is null || runEvent.Lane == lane))];

    /// <summary>The value of a lane's variable after an event, or null if it isn't set yet.</summary>
    protected string? FindValueAt(RunEvent last, string lane, string variable) =>
        Events.Take(last.Number + 1)
            .LastOrDefault(runEvent => runEvent.Lane == lane && runEvent[variable] is not null)?[variable];

    private bool IsDeciding(Moment moment) => moment.IsKept is not null || (!InvariantHolds && ShowsWrong(moment));

    private static bool ShowsWrong(Moment moment) =>
        moment.Actions.Any(action => action is NodeShows { IsWrong: true } or NodePoints { IsWrong: true });
}

using System.Collections.Immutable;
using Interview.Playback.Drawing;
using Interview.Questions.Stories;

namespace Interview.Playback.Narrators;

/// <summary>A narrator whose moments carry stage actions. It draws a cluster or logs.</summary>
internal abstract class StepNarrator : Narrator
{
    /// <summary>The nodes, as under <c>stage:</c> in a scenario's file.</summary>
    protected abstract string Stage { get; }

    /// <summary>Values that each get a color.</summary>
    protected virtual string[]? Hues => null;

    protected override ImmutableArray<StageRow> Rows => StageActionReader.ReadStage(Stage);

    private Situation GeneratedStory => field ??= Narrate("");

    /// <summary>Draws a story's stage actions, or the narrator's own if the story has none.</summary>
    public sealed override StageScene Draw(Situation situation) =>
        DrawSteps(situation.HasActions ? situation : GeneratedStory);

    /// <summary>The first of the narrator's moments by which the event has happened.</summary>
    public override double GetTime(int number) =>
        GeneratedStory.Moments.TakeWhile(moment => moment.Event is null || moment.Event < number).Count();

    protected abstract StepScene DrawSteps(Situation situation);

    /// <summary>A moment, and what the stage shows in it.</summary>
    /// <param name="last">The last event that has happened by then; null before the first.</param>
    /// <param name="happens">What happens.</param>
    /// <param name="why">Why it matters.</param>
    /// <param name="actions">
    /// What the stage shows, as a story writes it in backticks. An action can name several nodes, as in
    /// <c>S1, S2 down</c>. Empty strings are skipped.
    /// </param>
    protected static Moment CreateStep(
        RunEvent? last, string happens, string why, params IEnumerable<string> actions) =>
        new(
            happens,
            why,
            [.. actions.Where(text => text.Length > 0).SelectMany(ParseActions)],
            IsKept: null,
            last?.Number);

    /// <summary>The suffix that marks text as wrong.</summary>
    protected static string MarkWrong(bool isWrong) => isWrong ? "!" : "";

    /// <summary>Joins names for use in an action.</summary>
    protected static string JoinNames(IEnumerable<string> names) => string.Join(", ", names);

    /// <summary>Joins names into a stage row.</summary>
    protected static string JoinRow(IEnumerable<string> names) => string.Join(" | ", names);

    /// <summary>Creates numbered names, such as S1, S2, and S3.</summary>
    protected static string[] CreateNames(string name, int count) =>
        [.. Enumerable.Range(1, count).Select(number => $"{name}{number}")];

    private static IEnumerable<StageAction> ParseActions(string text) => StageActionReader.Read(text) switch
    {
        NodeShows shown => SplitNames(shown.Node).Select(node => shown with { Node = node }),
        NodeRuns runs => SplitNames(runs.Node).Select(node => runs with { Node = node }),
        NodeBecomes becomes => SplitNames(becomes.Node).Select(node => becomes with { Node = node }),
        MessageTravels { From.IsEmpty: true } or MessageTravels { To.IsEmpty: true } => [],
        { } action => [action],

        // An action such as "S1, S2 down" does nothing if its list of nodes is empty.
        null when text.Trim() is "down" or "up" => [],
        null => throw new FormatException($"The stage cannot show `{text}`."),
    };

    private static ImmutableArray<string> SplitNames(string nodes) => StageActionReader.ReadNames(nodes);
}

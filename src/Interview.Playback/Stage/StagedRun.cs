using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Interview.Playback.Drawing;
using Interview.Playback.Narrators;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Stage;

/// <summary>A run as the stage plays it: its moments, and its picture.</summary>
/// <param name="Promise">The invariant's text.</param>
/// <param name="Situation">The nodes and the moments.</param>
public sealed record StagedRun(string Promise, Situation Situation)
{
    private const string CustomSettingsName = "Your settings";

    private static readonly JsonSerializerOptions JsonOptions = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping, // the page escapes it again, as any text
    };

    /// <summary>The JSON that the stage script needs to play the run without the server.</summary>
    public string Scene => JsonSerializer.Serialize(
        new
        {
            Promise,
            Picture = Picture.ToJson(TextRewriter),
            Moments = Situation.Moments.Select((moment, index) =>
                new { moment.Happens, moment.Why, moment.IsKept, moment.Event, At = GetTime(index) }),
        },
        JsonOptions);

    /// <summary>The JSON for a still image of the moment that decides the run.</summary>
    public string Still => JsonSerializer.Serialize(
        new
        {
            Picture = Picture.ToJson(),
            At = GetTime(Math.Min(Situation.Deciding, Situation.Moments.Length - 1)),
        },
        JsonOptions);

    /// <summary>The scene to draw. Defaults to a cluster that performs the moments' actions.</summary>
    internal StageScene Picture { get => field ?? new ClusterScene(Situation); init; }

    private Func<string, string>? TextRewriter { get; init; }

    /// <summary>Prepares a run for the stage, narrated by its story or else by the scenario's narrator.</summary>
    /// <param name="story">Its story, or null.</param>
    /// <param name="run">The scenario's run for the settings.</param>
    /// <param name="selection">What the user selected in the picture.</param>
    public static StagedRun Build(
        IScenario scenario, ScenarioStory? story, Settings settings, ScenarioRun run, string selection = "")
    {
        var narrator = Narrator.Create(story, settings, run, selection);
        var situation =
            story?.FindWritten(scenario, settings, run.Id.Seed, selection) ?? narrator.Narrate(CustomSettingsName);
        var invariant = narrator.Verdict.Invariant;

        // For some settings, a narrator judges another invariant than the story's.
        var isStorysInvariant = story is not null && (story.Invariant ?? invariant.Name) == invariant.Name;
        var promise = isStorysInvariant ? story!.Promise : invariant.Text.TrimEnd('.');
        return new StagedRun(promise, situation).WithScene(narrator);
    }

    /// <summary>The same run with its text rewritten, such as with different server names.</summary>
    public StagedRun WithRewrittenText(Func<string, string> words) => this with
    {
        Promise = words(Promise),
        Picture = Picture,
        TextRewriter = TextRewriter is { } earlier ? text => words(earlier(text)) : words,
        Situation = Situation with
        {
            Moments =
                [.. Situation.Moments.Select(moment =>
                    moment with { Happens = words(moment.Happens), Why = words(moment.Why) })],
        },
    };

    private static double? FindTime(Moment moment, Narrator narrator)
    {
        if (moment.At is not null)
        {
            return moment.At;
        }

        return moment.Event is { } number ? narrator.GetTime(number) : null;
    }

    private double GetTime(int moment) => StageScene.Round(Situation.Moments[moment].At ?? moment);

    /// <summary>
    /// Places each moment at its own time or at its event. The last one goes at the end of the scene.
    /// </summary>
    private StagedRun WithScene(Narrator narrator)
    {
        var picture = narrator.Draw(Situation);
        if (picture is StepScene && Situation.HasActions)
        {
            return this with { Picture = picture };
        }

        var time = picture is StepScene ? 0 : picture.Begin;
        var moments = new List<Moment>();
        foreach (var (index, moment) in Situation.Moments.Index())
        {
            var isLast = index == Situation.Moments.Length - 1;
            var wanted = isLast ? picture.End : FindTime(moment, narrator);
            time = Math.Clamp(wanted ?? time, time, picture.End);
            moments.Add(moment with { At = time });
        }

        return this with { Picture = picture, Situation = Situation with { Moments = [.. moments] } };
    }
}

using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Interview.Playback.Drawing;
using Interview.Playback.Narrators;
using Interview.Playback.Narrators.Quorums;
using Interview.Playback.Narrators.Races;
using Interview.Playback.Narrators.Rings;
using Interview.Playback.Races;
using Interview.Playback.Runs;
using Interview.Playback.Stage;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Widgets;

/// <summary>Everything that a widget shows for one set of settings. Its script only displays it.</summary>
public sealed record WidgetFrame
{
    public static readonly JsonSerializerOptions JsonOptions = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping, // Razor encodes it where it's part of a page.
    };

    /// <summary>The query that restores this frame, with every setting in range.</summary>
    public required string Query { get; init; }

    public required DesignOutcome Outcome { get; init; }

    /// <summary>The outcomes for the controls that concern only a part of the picture, by name.</summary>
    public IReadOnlyDictionary<string, DesignOutcome>? ControlOutcomes { get; init; }

    public required IReadOnlyList<TextSpan> Sentence { get; init; }

    public required IReadOnlyList<TextSpan> Formula { get; init; }

    public required IReadOnlyList<KeyFigure> Figures { get; init; }

    public required string Hint { get; init; }

    public required JsonElement Picture { get; init; }

    /// <summary>Replaces the picture, if the widget shows a race.</summary>
    public RaceMarkup? Race { get; init; }

    /// <summary>The time at which to draw the picture.</summary>
    public required double Time { get; init; }

    /// <inheritdoc cref="ScenarioResult.Taps"/>
    public required IReadOnlyList<string> Taps { get; init; }

    /// <inheritdoc cref="ScenarioResult.ReplayFrom"/>
    public double? ReplayFrom { get; init; }

    /// <inheritdoc cref="ScenarioResult.SuggestedSetting"/>
    public string? SuggestedSetting { get; init; }

    /// <inheritdoc cref="ScenarioResult.MainControls"/>
    public IReadOnlyList<string>? MainControls { get; init; }

    /// <summary>Whether the hint says what to try next, instead of explaining the picture.</summary>
    public bool HasAdvice => Race is null && (SuggestedSetting is not null || Taps.Count > 0);

    /// <summary>The name of each step that the player goes through. A step's name may be empty.</summary>
    public IReadOnlyList<string> Steps { get; init; } = [];

    /// <summary>The URL of the same system in the sandbox, if it's there.</summary>
    public string? SandboxUrl { get; init; }

    /// <summary>For each challenge, what's still missing: empty before it's set up, and null once solved.</summary>
    public required IReadOnlyList<string?> ChallengeHints { get; init; }

    /// <summary>Computes the frame for some settings.</summary>
    /// <param name="getRun">Runs the scenario. It's called repeatedly, so it should cache.</param>
    /// <param name="selection">What the user selected in the picture.</param>
    /// <param name="rename">Puts an embed's own node names into a text.</param>
    public static WidgetFrame Create(
        WidgetDefinition widget,
        Settings settings,
        Func<Settings, ScenarioRun> getRun,
        string selection = "",
        Func<string, string>? rename = null,
        RunWording? wording = null)
    {
        var run = getRun(settings);
        var narrator = Narrator.Create(widget.Story, settings, run, selection, wording);
        var result = narrator.Summarize();
        var situation = narrator.Narrate("");
        var picture = narrator.DrawResult(situation);
        var played = widget.Story?.FindWritten(widget.Scenario, settings, run.Id.Seed, selection) ?? situation;
        var query = UrlQuery.Append(
            $"?{settings.Query}",
            [
                new(ScenarioState.SeedKey, run.Id.Seed == 1 ? null : $"{run.Id.Seed}"),
                new(ScenarioState.SelectionKey, result.Selection.Length == 0 ? null : result.Selection),
            ]);
        return new WidgetFrame
        {
            Query = query[1..],
            Outcome = result.Outcome,
            Sentence = ParseSpans(result.Sentence),
            Formula = ParseSpans(result.Formula),
            Figures = [.. result.Figures.Select(figure => new KeyFigure(Rename(figure.Label), Rename(figure.Value)))],
            Hint = Rename(result.Hint),
            Picture = JsonSerializer.SerializeToElement(picture.ToJson(rename)),
            Race = narrator is RaceNarrator race ? RaceMarkup.Create(race.View, rename) : null,
            Time = result.Time ?? picture.End,
            Taps = result.Taps,
            ReplayFrom = result.ReplayFrom,
            SuggestedSetting = result.SuggestedSetting,
            MainControls = result.MainControls,
            Steps = [.. played.Moments.Select(moment => Rename(moment.Name))],
            SandboxUrl = SandboxLink.FindUrl(widget, settings, picture),
            ChallengeHints = [.. widget.Challenges.Select(goal => goal.FindHint(settings, getRun, result.Selection))],
        };

        string Rename(string text) => rename?.Invoke(text) ?? text;

        TextSpan[] ParseSpans(string markup) =>
            [.. TextSpan.Parse(markup, widget.Controls).Select(span => span with { Text = Rename(span.Text) })];
    }

    /// <summary>Computes the frame that an interview shows, which has no figures and nothing to change.</summary>
    public static WidgetFrame CreateReadOnly(
        WidgetDefinition widget, Settings settings, ScenarioRun run, RunWording wording, string selection = "")
    {
        var narrator = Narrator.Create(widget.Story, settings, run, selection, wording);
        var race = (narrator as RaceNarrator)?.View;
        var result = narrator.Summarize();
        var picture = narrator.Draw(narrator.Narrate(""));
        if (wording.HidesCharts && picture is ClusterScene cluster)
        {
            picture = cluster with { ColumnChart = null, IntervalChart = null };
        }

        var sentence = TextSpan.Parse(result.Sentence, widget.Controls)
            .Select(span => span with { Text = wording.Rename?.Invoke(span.Text) ?? span.Text });
        return new WidgetFrame
        {
            Query = "",
            Outcome = result.Outcome,
            Sentence = [.. sentence],
            Formula = wording.HidesFix && race is null ? [] : [.. TextSpan.Parse(result.Formula, widget.Controls)],
            Figures = [],
            Hint = race?.Note ?? "",
            Race = race is null ? null : RaceMarkup.CreateReadOnly(race, wording.Rename),
            Picture = JsonSerializer.SerializeToElement(picture.ToJson(wording.Rename)),
            Time = result.Time ?? picture.End,
            Taps = [],
            ChallengeHints = [],
        };
    }

    /// <summary>Creates a run's first frame, or returns null if that's blank, or doesn't show the setup.</summary>
    public static WidgetFrame? CreateOpening(
        WidgetDefinition widget, Settings settings, ScenarioRun run, RunWording wording)
    {
        var narrator = Narrator.Create(widget.Story, settings, run, "", wording);
        var story = narrator.Narrate("");
        var picture = narrator.Draw(story);
        var time = picture is RingScene ? RingScene.ChangedAt - 0.5 : Math.Max(0, picture.Begin);

        // The page asks for a prediction, so the picture's data must not include what happens later.
        StageScene? opening = picture switch
        {
            ClusterScene cluster => new ClusterScene(story with { Moments = story.Moments[..1] })
            {
                Hues = cluster.Hues,
            },
            RequestsScene requests => requests.FreezeAt(time),
            QuorumScene quorum => quorum.CutAt(time),
            RingScene ring => ring.OmitMoves(),
            _ => null,
        };
        return opening is null ? null : CreateStill(opening, "The setup, before it happens") with { Time = time };
    }

    /// <summary>Creates a frame that's only a sentence and the end of a picture.</summary>
    internal static WidgetFrame CreateStill(
        StageScene picture,
        string sentence,
        DesignOutcome outcome = DesignOutcome.Holds,
        Func<string, string>? rename = null) =>
        new()
        {
            Query = "",
            Outcome = outcome,
            Sentence = [new(sentence)],
            Formula = [],
            Figures = [],
            Hint = "",
            Picture = JsonSerializer.SerializeToElement(picture.ToJson(rename)),
            Time = picture.End,
            Taps = [],
            ChallengeHints = [],
        };

    /// <summary>Computes the frame for a program that isn't one of the scenarios.</summary>
    public static WidgetFrame Create(RaceView view)
    {
        var result = view.Apply(view.Summary.Summarize());
        return new WidgetFrame
        {
            Query = result.Selection.Length == 0 ? "" : $"{ScenarioState.SelectionKey}={result.Selection}",
            Outcome = result.Outcome,
            Sentence = [new(result.Sentence)],
            Formula = [new(result.Formula)],
            Figures = [],
            Hint = "",
            Picture = JsonSerializer.SerializeToElement(new RaceScene([], []).ToJson()),
            Race = RaceMarkup.Create(view),
            Time = 0,
            Taps = result.Taps,
            ChallengeHints = [],
        };
    }

    /// <summary>Replaces the sentence with a text's first line, and the formula with the rest, if any.</summary>
    public WidgetFrame WithHeadline(string text)
    {
        var lines = text.Split('\n', 2);
        if (lines.Length == 1)
        {
            return this with { Sentence = [new(text)] };
        }

        return this with { Sentence = [new(lines[0])], Formula = [new(lines[1])] };
    }

    public string ToJson() => JsonSerializer.Serialize(this, JsonOptions);
}

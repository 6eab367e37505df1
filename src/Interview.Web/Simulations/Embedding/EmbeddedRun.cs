using System.Collections.Immutable;
using Interview.Playback.Races;
using Interview.Playback.Runs;
using Interview.Playback.Stage;
using Interview.Playback.Widgets;
using Interview.Questions.Stories;
using Interview.Simulation.Sandbox.Runs;

namespace Interview.Web.Simulations.Embedding;

/// <summary>The content of an embedded frame.</summary>
/// <param name="Staged">
/// The scenario run with custom names applied, or null for the sandbox, which fetches its own run.
/// </param>
/// <param name="Customization">The embedding author's customization.</param>
/// <param name="Notices">Messages about invalid URL parameters.</param>
internal sealed record EmbeddedRun(StagedRun? Staged, EmbedCustomization Customization, ImmutableArray<string> Notices)
{
    /// <summary>The scenario's view, or null for the sandbox.</summary>
    public ScenarioView? View { get; private init; }

    /// <summary>An embed opens on the result, unless it names a step or a steered run.</summary>
    public bool IsPlayback => View?.IsPlayback == true || (HasStep && !IsRace);

    private bool IsRace => View is { IsRace: true };

    private bool HasStep => Customization.Step is not null || Customization.NoteStep is not null;

    public static EmbeddedRun Of(Embed embed, SituationRunCache runs)
    {
        if (embed.Scenario is not { } scenario)
        {
            var servers = Enumerable.Range(1, (embed.Plan.Plan ?? SandboxPlan.Default).Servers);
            var sandboxCustomization = embed.GetCustomization(servers.Select(number => $"S{number}"));
            return new EmbeddedRun(Staged: null, sandboxCustomization, [.. sandboxCustomization.Notices]);
        }

        var view = ScenarioView.Parse(scenario, embed.Story, QueryString.Create(embed.RunQuery).Value, runs);
        var staged = view.Staged;
        var customization = embed.GetCustomization(ListNodes(staged, embed.Story));
        return new EmbeddedRun(
            customization.Names.IsEmpty ? staged : staged.WithRewrittenText(customization.ApplyNames),
            customization,
            [.. view.State.Notices, .. customization.Notices])
        {
            View = view,
        };
    }

    /// <summary>The widget's first frame. A race shows the embed's step itself.</summary>
    public FrameKey GetFrameKey(ScenarioView view)
    {
        var key = FrameKey.FromState(view.WidgetState);
        if (!view.IsRace || !HasStep)
        {
            return key;
        }

        var selection = RaceSelection.Parse(key.Selection) with { Step = Customization.Step ?? 1 };
        return key with { Selection = $"{selection}" };
    }

    /// <summary>Clamps a step to the run's last one. Returns null for the sandbox, which has no steps.</summary>
    public int? ClampStep(int? step)
    {
        if (step is null || Staged is null)
        {
            return null;
        }

        var firstStep = IsRace && !IsPlayback ? 1 : 0;
        return Math.Clamp(step.Value, firstStep, Staged.Situation.Moments.Length - 1);
    }

    /// <summary>
    /// A narrator's own picture may have no stage. It then has those of the story's nodes that it names.
    /// </summary>
    private static IEnumerable<string> ListNodes(StagedRun staged, ScenarioStory? story)
    {
        if (story is null || !staged.Situation.Stage.IsEmpty)
        {
            return staged.Situation.Stage.SelectMany(row => row.Nodes).Select(node => node.Name);
        }

        var scene = staged.Scene;
        return story.Nodes.Where(node => scene.Contains(node, StringComparison.Ordinal));
    }
}

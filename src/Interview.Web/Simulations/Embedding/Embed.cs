using System.Globalization;
using System.Net;
using Interview.Questions;
using Interview.Questions.Stories;
using Interview.Simulation.Sandbox.Runs;
using Interview.Simulation.Scenarios;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Primitives;

namespace Interview.Web.Simulations.Embedding;

/// <summary>A scenario or sandbox run embedded in a third-party page. Parsing its URL runs no simulation.</summary>
public sealed class Embed
{
    private const string Prefix = "/embed";

    private readonly Dictionary<string, StringValues> _query;

    private Embed(IScenario? scenario, ScenarioStory? story, Dictionary<string, StringValues> query)
    {
        Scenario = scenario;
        Story = story;
        _query = query;
    }

    /// <summary>The scenario, or null for the sandbox.</summary>
    public IScenario? Scenario { get; }

    public ScenarioStory? Story { get; }

    public string Title =>
        Story?.Title ?? Scenario?.Title ?? $"{(Plan.Plan ?? SandboxPlan.Default).System.Title} sandbox";

    /// <summary>
    /// The frame's height in pixels. The sandbox is taller, because phones show its logs below its servers.
    /// </summary>
    public int Height => Scenario is null ? 720 : 660;

    /// <summary>The page of this site that shows the same run.</summary>
    public string Page => Path + QueryString.Create(RunQuery);

    /// <summary>The iframe's relative URL.</summary>
    public string Address => Prefix + Path + QueryString.Create(_query);

    /// <summary>The query parameters that identify the run, without the customization.</summary>
    internal Dictionary<string, StringValues> RunQuery =>
        _query.Where(pair => !EmbedCustomization.IsKey(pair.Key)).ToDictionary(StringComparer.Ordinal);

    internal (SandboxPlan? Plan, string? Refusal) Plan => SandboxPlan.Parse(name => _query.GetValueOrDefault(name));

    private string Path => Scenario is null ? "/sandbox" : $"/scenarios/{Scenario.Id}";

    /// <summary>Parses the path and query of a page or its frame. Returns null if there's nothing to embed.</summary>
    internal static Embed? Parse(string address, QuestionBank bank)
    {
        var parts = address.Split('#')[0].Split('?', 2);
        var query = QueryHelpers.ParseQuery(parts.ElementAtOrDefault(1));
        var path = parts[0].TrimEnd('/').ToLowerInvariant();
        if (path.StartsWith(Prefix, StringComparison.Ordinal))
        {
            path = path[Prefix.Length..];
        }

        return path.Split('/') switch
        {
            ["", "sandbox"] => new Embed(scenario: null, story: null, query),
            ["", "scenarios", var slug] when ScenarioCatalog.Find(slug) is { } scenario =>
                new Embed(scenario, bank.Stories.FirstOrDefault(story => story.Slug == slug), query),
            _ => null,
        };
    }

    /// <summary>Builds the iframe HTML to paste into another page.</summary>
    /// <param name="source">The full form of <see cref="Address"/>.</param>
    /// <param name="width">In pixels; null to fill the column.</param>
    /// <param name="height">In pixels; null for the usual one.</param>
    internal string BuildHtml(string source, int? width = null, int? height = null) => string.Create(
        CultureInfo.InvariantCulture,
        $"""
        <iframe src="{WebUtility.HtmlEncode(source)}"
          title="{WebUtility.HtmlEncode(Title)}"
          width="{(width is null ? "100%" : $"{width}")}" height="{height ?? Height}" loading="lazy"
          style="max-width: 100%; border: 0; border-radius: 16px"></iframe>
        """);

    /// <summary>The same run with the customization from another query, such as a form's.</summary>
    internal Embed WithCustomization(IQueryCollection query)
    {
        var customization = query.Where(
            pair => EmbedCustomization.IsKey(pair.Key) && !string.IsNullOrWhiteSpace(pair.Value));
        return new Embed(Scenario, Story, RunQuery.Concat(customization).ToDictionary(StringComparer.Ordinal));
    }

    internal EmbedCustomization GetCustomization(IEnumerable<string> nodes) => new(_query, [.. nodes]);
}

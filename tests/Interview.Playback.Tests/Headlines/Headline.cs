using Interview.Architecture.Tests;
using Interview.Playback.Narrators;
using Interview.Playback.Widgets;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Tests.Headlines;

/// <summary>What a widget says about some settings, beside the run that it's about.</summary>
internal sealed class Headline
{
    private readonly string _link;
    private readonly WidgetDefinition _widget;
    private readonly ScenarioRun _run;
    private readonly ScenarioResult _result;

    public Headline(string id, string query, string selection = "")
    {
        var scenario = ScenarioCatalog.Find(id)!;
        var settings = Settings.Read(scenario, query).Settings;
        var story = ShippedContent.Bank.Stories.Single(candidate => candidate.Slug == id);
        _link = $"{id}?{query}&selected={selection}";
        _widget = new WidgetDefinition(scenario, story);
        _run = scenario.Run(settings, 1);
        _result = Narrator.Create(story, settings, _run, selection).Summarize();
    }

    public DesignOutcome Outcome => _result.Outcome;

    public string Sentence => RemoveColors(_result.Sentence);

    public string Formula => RemoveColors(_result.Formula);

    public string[] Figures => [.. _result.Figures.Select(figure => figure.Value)];

    public string GetFact(string name) => _run.Facts.Single(fact => fact.Definition.Name == name).Value.Text;

    /// <summary>Checks each claim that's made. The sentence has to make one, so a new one can't go unchecked.</summary>
    public void AssertClaims(params (string Words, bool IsTrue)[] claims)
    {
        Assert.True(claims.Any(claim => Says(Sentence, claim.Words)), $"{_link}: nothing checks \"{Sentence}\"");
        foreach (var (words, isTrue) in claims.Where(claim => Says($"{Sentence} {Formula}", claim.Words)))
        {
            Assert.True(isTrue, $"{_link}: \"{words}\" is false in \"{Sentence} {Formula}\"");
        }
    }

    private static bool Says(string text, string words) => text.Contains(words, StringComparison.Ordinal);

    private string RemoveColors(string text) =>
        string.Concat(TextSpan.Parse(text, _widget.Controls).Select(span => span.Text));
}

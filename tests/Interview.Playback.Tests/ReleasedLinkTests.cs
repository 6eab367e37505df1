using Interview.Architecture.Tests;
using Interview.Playback.Runs;
using Interview.Playback.Stage;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Tests;

/// <summary>
/// <c>released-links.tsv</c> has each scenario link in the content of release 1.2.0, with the verdicts and facts that
/// its library computed. A later release may add verdicts and facts after those. The race scenarios' facts have been
/// corrected since, so their rows have only verdicts.
/// </summary>
public sealed class ReleasedLinkTests
{
    private static readonly ILookup<string, string[]> Rows = File
        .ReadLines(Path.Combine(Repository.Root, "tests", "Interview.Playback.Tests", "released-links.tsv"))
        .Select(line => line.Split('\t'))
        .ToLookup(row => row[0].Split('?')[0], StringComparer.Ordinal);

    public static TheoryData<string> Scenarios => [.. Rows.Select(rows => rows.Key)];

    [Theory]
    [MemberData(nameof(Scenarios))]
    [Trait("Category", "Sampled")]
    public void A_released_link_keeps_its_verdicts_and_facts(string id)
    {
        var story = ShippedContent.Bank.Stories.Single(story => story.Slug == id);

        Assert.All(Sweep.Sample(Rows[id].ToList()), row =>
        {
            var view = ScenarioView.Parse(
                ScenarioCatalog.Find(id)!, story, row[0][id.Length..], new SituationRunCache());

            var verdicts = string.Concat(view.Run.Verdicts.Select(verdict => verdict.Holds ? '+' : '-'));
            var facts = string.Concat(view.Run.Facts.Select(fact => $"{fact.Value.Text}|"));
            Assert.Empty(view.State.Notices);
            Assert.StartsWith(row[1], verdicts, StringComparison.Ordinal);
            Assert.StartsWith(row[2], facts, StringComparison.Ordinal);
        });
    }
}

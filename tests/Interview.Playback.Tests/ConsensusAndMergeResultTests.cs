using Interview.Architecture.Tests;
using Interview.Playback.Narrators;
using Interview.Playback.Widgets;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Tests;

public sealed class ConsensusAndMergeResultTests
{
    [Theory]
    [InlineData("paxos?", "Breaks", "adoption rule off")]
    [InlineData("paxos?majority=abc", "Lucky", "adoption rule off")]
    [InlineData("paxos?acceptors=5", "Lucky", "P2 is stuck")]
    [InlineData("paxos?acceptors=5&adopt=on&majority=first", "Holds", "only X is chosen")]
    [InlineData("paxos?acceptors=5&adopt=on", "Unavailable", "P2 is stuck")]
    [InlineData("paxos?adopt=on&majority=bc", "Holds", "only Y")]
    [InlineData("raft-figure8?", "Breaks", "commit rule off")]
    [InlineData("raft-figure8?reach=on&crash=before-copy", "Lucky", "commit rule is off")]
    [InlineData("raft-figure8?rule=current-term", "Holds", "wasn't committed")]
    [InlineData("raft-figure8?rule=current-term&reach=on", "Holds", "the committed entry survives")]
    [InlineData("raft-leader-crash?copies=1", "Lucky", "only the retry runs")]
    [InlineData("cart-merge?adds-again=on", "Lucky", "ignores the removal")]
    [InlineData("counter-merge?b=0", "Lucky", "added none")]
    [InlineData("dual-write?crash=none", "Lucky", "no crash came between")]
    [InlineData("dual-write?crash=before", "Lucky", "The request fails")]
    [InlineData("dual-write?crash=before&order=outbox&dedup=on", "Unavailable", "The request fails")]
    [InlineData("unique-ids?set-back=0", "Lucky", "never goes back")]
    [InlineData("unique-ids?scheme=clock-checked", "Holds", "issues none for 200 ms")]
    [InlineData("cross-shard?two-phase-commit=on", "Holds", "no money is lost")]
    [InlineData("event-time?tunnel=0", "Lucky", "no play is late")]
    public void The_color_judges_the_design(string link, string outcome, string text)
    {
        var frame = CreateFrame(link);

        Assert.Equal(outcome, frame.Outcome.ToString());
        Assert.Contains(text, string.Concat(frame.Sentence.Select(span => span.Text)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("paxos?", "ignores X")]
    [InlineData("paxos?adopt=on&majority=bc&duel=on&back-off=on", "adopts Y")]
    [InlineData("raft-figure8?", "term 2 on 3 of 5: committed")]
    [InlineData("raft-election?", "2 votes, needs 3")]
    [InlineData("doc-editor?mode=untransformed", "deletes d at 4")]
    [InlineData("rolling-deploy?pods=5", "number lost")]
    [InlineData("rolling-deploy?plan=rename", "sign-up fails")]
    [InlineData("rolling-deploy?plan=two-deploys", "see Ben")]
    [InlineData("event-time?", "150 plays from 12:00")]
    public void The_picture_shows_the_cause(string link, string text) =>
        Assert.Contains(text, CreateFrame(link).Picture.GetRawText(), StringComparison.Ordinal);

    [Theory]
    [InlineData("raft-election?d", 0, 5, 10, 100)]
    [InlineData("raft-election?w", 300, 250, 150, 1)]
    [InlineData("unique-ids?scheme=random&bits", 122, 64, 32, 16)]
    [InlineData("event-time?count-by=event-time&tunnel", 0, 40, 41, 300)]
    [InlineData("event-time?count-by=event-time&wait", 300, 30, 29, 0)]
    public void Harsher_settings_never_help(string setting, params int[] values) => Assert.Equal(
        [true, true, false, false],
        values.Select(value => CreateFrame($"{setting}={value}").Outcome == DesignOutcome.Holds));

    private static WidgetFrame CreateFrame(string link)
    {
        var parts = link.Split('?');
        var scenario = ScenarioCatalog.Find(parts[0])!;
        var widget = new WidgetDefinition(scenario, ShippedContent.Bank.Stories.Single(each => each.Slug == parts[0]));
        return WidgetFrame.Create(
            widget, Settings.Read(scenario, parts[1]).Settings, settings => scenario.Run(settings, seed: 1));
    }
}

using System.Text.RegularExpressions;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Traces;

namespace Interview.Questions.Tests;

public sealed partial class EventNamesTests
{
    [Theory]
    [InlineData("A crashes", 5)]
    [InlineData("B has x = 1", 1)]
    [InlineData("B misses A", 3)]
    [InlineData("B gives up", 4)]
    [InlineData("A sends to B", 0, 2)]
    [InlineData("A sends to B at 1.5 s", 2)]
    [InlineData("A sends to B after B hears from A", 2)]
    [InlineData("1.5 s", 4)]
    [InlineData("end", 5)]
    [InlineData("A sends to B after B misses A")]
    [InlineData("B waits")]
    public void A_name_says_who_does_what(string name, params int[] events)
    {
        var builder = new TraceBuilder([new Lane("A", "client"), new Lane("B", "server")]) { AtMicroseconds = 0 };
        builder.Receive(1, builder.Add(0, TraceEventKind.Send, "A asks."), "B stores it.", new StateChange("x", "1"));
        builder.AtMicroseconds = 1_500_000;
        builder.Drop(1, builder.Add(0, TraceEventKind.Send, "A asks again."), "That's lost.");
        builder.Add(1, TraceEventKind.Local, "B waits");
        builder.AtMicroseconds = 2_000_000;
        builder.Add(0, TraceEventKind.Crash, "A is gone.");
        var trace = builder.Build();
        var named = trace with { Events = trace.Events.SetItem(4, trace.Events[4] with { Name = "gives up" }) };

        Assert.Equal(events, new EventNames(named).Find(name));
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void Every_story_points_at_the_same_events_when_all_sentences_are_reworded_and_as_many_added()
    {
        var stories = OwnBank.Bank.Stories;

        Assert.Equal(ScenarioCatalog.All.Select(scenario => scenario.Id), stories.Select(story => story.Slug));
        foreach (var story in stories)
        {
            var scenario = ScenarioCatalog.Find(story.Slug)!;
            var file = File.ReadAllText(Path.Combine(OwnBank.Content, "scenarios", $"{story.Slug}.md"));
            var written = new Queue<string>(Pointer().Matches(file).Select(match => match.Value[2..^1]));
            foreach (var situation in story.Situations)
            {
                var trace = scenario.Run(Settings.Read(scenario, situation.Settings).Settings, seed: 1).Trace;
                var names = new EventNames(Reword(trace));
                foreach (var index in situation.Moments.Select(moment => moment.Event).OfType<int>())
                {
                    var name = written.Dequeue();
                    Assert.True(names.Find(name).SequenceEqual([(2 * index) + 1]), $"{story.Slug}: @{name}");
                }
            }

            Assert.Empty(written);
        }
    }

    /// <summary>Returns the trace with its wording replaced, and an extra sentence before each event.</summary>
    private static Trace Reword(Trace trace) => trace with
    {
        Events =
        [
            .. trace.Events.SelectMany(happened => (TraceEvent[])
            [
                new(happened.Lane, TraceEventKind.Local, "A new sentence.", Cause: null, happened.Stamp)
                {
                    AtMicroseconds = happened.AtMicroseconds,
                },
                happened with { Text = "Other words.", Cause = (2 * happened.Cause) + 1 },
            ]),
        ],
    };

    [GeneratedRegex("`@[^`]+`", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Pointer();
}

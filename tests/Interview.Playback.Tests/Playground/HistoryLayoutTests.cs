using System.Collections.Immutable;
using FsCheck;
using FsCheck.Fluent;
using Interview.Playback.Playground.Histories;
using Interview.Simulation.Histories;
using Interview.Simulation.Kernel;

namespace Interview.Playback.Tests.Playground;

public sealed class HistoryLayoutTests
{
    [Fact]
    public void A_client_has_a_row_and_an_operation_that_was_never_answered_leaves_room_for_the_next()
    {
        var layout = HistoryLayout.Compute(HistoryText.Read("B 0..1 write x 1 ; A 2.. write x 2 ; A 5..6 read x -> 1"));

        Assert.Equal(["B", "A"], layout.Rows.Select(row => row.Client));
        Assert.Equal([12, 48, 84], layout.Bars.Select(bar => bar.Y));
        Assert.Equal(120, layout.Height);
        Assert.Equal(layout.Width - 12, layout.Bars[1].X + layout.Bars[1].Width, 5);
    }

    [Fact]
    public void A_long_request_is_cut() =>
        Assert.Equal(
            $"write x {new string('a', 31)}…",
            HistoryLayout.Compute(HistoryText.Read($"A 0..1 write x {new string('a', 99)}")).Bars[0].Words);

    [Theory]
    [InlineData("A 0..1 write x 1", "write x 1")]
    [InlineData("A 0..1 read x -> 1", "read x → 1")]
    [InlineData("A 0..1 write x 1 failed", "write x 1 failed")]
    [InlineData("A 0.. write x 1", "write x 1")]
    public void A_bar_says_what_was_asked_and_answered(string operation, string words) =>
        Assert.Equal(words, HistoryLayout.FormatLabel(HistoryText.Read(operation)[0]));

    [Fact]
    public void Time_keeps_its_order_words_have_room_and_no_two_bars_touch() =>
        Prop.ForAll<ulong>(seed =>
        {
            var history = Drawn(new Xoshiro256(seed));
            var bars = HistoryLayout.Compute(history).Bars;
            return bars.All(bar => bar.Width >= OperationBar.TextStart + (7.2 * bar.Words.Length))
                && bars.All(bar => bars.All(other => bar == other || bar.Y != other.Y || AreApart(bar, other)))
                && history.Index().All(item => history.Index().All(other =>
                    item.Item.Return is not { } end || end >= other.Item.Call
                    || bars[item.Index].X + bars[item.Index].Width < bars[other.Index].X));
        }).Check(Config.QuickThrowOnFailure.WithReplay(2026, 1));

    private static bool AreApart(OperationBar one, OperationBar other) =>
        one.X + one.Width < other.X || other.X + other.Width < one.X;

    private static ImmutableArray<Operation<Request, string>> Drawn(Xoshiro256 random) =>
    [
        .. Enumerable.Range(0, 1 + random.Below(12)).Select(_ =>
        {
            var (client, call) = ($"c{random.Below(3)}", (long)random.Below(20));
            var input = Request.Write("x", new string('v', 1 + random.Below(20)));
            return random.Below(4) == 0
                ? Operation.Unknown<Request, string>(client, call, input)
                : Operation.Returned(client, call, call + random.Below(9), input, Request.Done);
        }),
    ];
}

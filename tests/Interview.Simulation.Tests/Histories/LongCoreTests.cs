using Interview.Simulation.Histories;
using Interview.Simulation.Histories.Models;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Histories;

/// <summary>Histories that were linearizable until one read was changed, so that read is in every true core.</summary>
public sealed class LongCoreTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(300, 3)]
    [InlineData(3_000, 3)]
    [InlineData(1_000, 10)]
    [InlineData(30_000, 5)]
    public void A_stale_read_comes_with_its_write_and_one_operation_in_between(int length, int clients)
    {
        for (var seed = 1UL; seed <= (length > 3_000 ? 1UL : 10UL); seed++)
        {
            var history = Drawn(new(seed), length, clients, values: int.MaxValue, Verb.CompareAndSet);
            var stale = Array.FindIndex(history, length / 2, IsRead);
            var old =
                Array.FindLast(history[..(stale - 40)], operation => operation.Input.Verb == Verb.Write)!.Input.Value;
            history[stale] = Answered(history[stale], old);
            var file = new HistoryFile([.. history], ObjectKind.Register, "");

            var core = file.Linearizable(cancel: Cancel).Core!;

            Assert.Equal((3, true), (core.Operations.Length, core.IsMinimal));
            Assert.Equal((old, stale), (history[core.Operations[0]].Input.Value, core.Operations[2]));
            Assert.EndsWith($"and nothing wrote {old} in between.", file.Explain(core), StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData(Verb.CompareAndSet, 5, 6)]
    [InlineData(Verb.CompareAndSet, int.MaxValue, 6)]
    [InlineData(Verb.Append, int.MaxValue, 2)]
    public void A_read_of_what_was_just_there_is_in_a_small_core(Verb verb, int values, int most)
    {
        var sizes = new List<int>();
        for (var seed = 1UL; seed <= 100; seed++)
        {
            var history = Drawn(new(seed), 200, clients: 4, values, verb);
            var changed = Array.FindIndex(history, 100, IsRead);
            history[changed] = Answered(history[changed], Array.FindLast(history[..(changed - 6)], IsRead)!.Result!);
            var file = new HistoryFile([.. history], verb == Verb.Append ? ObjectKind.Text : ObjectKind.Register, "");
            if (file.Linearizable(cancel: Cancel).Core is { } core)
            {
                sizes.Add(core.Operations.Length);
                Assert.Contains(changed, core.Operations);
            }
        }

        Assert.InRange(sizes.Count(size => size <= most), Math.Max(20, 0.9 * sizes.Count), 100);
    }

    [Theory]
    [InlineData(338UL)]
    [InlineData(2708UL)]
    [InlineData(2994UL)]
    public void A_contradiction_after_the_operation_that_blocked_the_longest_order_has_a_small_core(ulong seed)
    {
        var history = Drawn(new(seed), 200, clients: 10, values: 20, Verb.CompareAndSet);
        var changed = Array.FindIndex(history, 100, IsRead);
        history[changed] = Answered(history[changed], Array.FindLast(history[..(changed - 6)], IsRead)!.Result!);

        var core = new HistoryFile([.. history], ObjectKind.Register, "").Linearizable(cancel: Cancel).Core!;

        Assert.Contains(changed, core.Operations);
        Assert.InRange(core.Operations.Length, 2, 4);
    }

    [Fact]
    public void A_list_that_lacks_an_old_value_contradicts_one_other_operation()
    {
        var lines = Enumerable.Range(1, 200).Select(i => $"A {10 * i}..{(10 * i) + 5} append x {i}")
            .Append($"B 3000..3001 read x -> [{string.Join(' ', Enumerable.Range(1, 200).Except([11]))}]");

        var core = HistoryFile.Read(string.Join('\n', lines)).Linearizable(cancel: Cancel).Core!;

        Assert.Equal([10, 200], core.Operations);
    }

    [Fact]
    public void Looking_ahead_at_reads_changes_no_verdict_and_no_order()
    {
        var (legal, saved) = (0, 0L);
        for (var seed = 1UL; seed <= 300; seed++)
        {
            var history = Drawn(new(seed), 30, clients: 4, values: 3, Verb.Append);
            var reads = Array.FindAll(history, IsRead);
            history[Array.IndexOf(history, reads[^1])] = Answered(reads[^1], reads[^(1 + ((int)seed % 3))].Result!);

            var ahead = Checker.Linearizable(new TextModel(), history);
            var blind = Checker.Linearizable(new ObjectsModel<string>(new TextModel()), history);

            Assert.Equal(blind.Outcome, ahead.Outcome);
            Assert.Equal(blind.Order.ToArray(), ahead.Order.ToArray());
            (legal, saved) = (legal + (ahead.IsLegal ? 1 : 0), saved + blind.States - ahead.States);
        }

        Assert.InRange(legal, 100, 290);
        Assert.InRange(saved, 1_000, long.MaxValue);
    }

    private static bool IsRead(Operation<Request, string> one) => one.Input.Verb == Verb.Read;

    private static Operation<Request, string> Answered(Operation<Request, string> read, string result) =>
        Operation.Returned(read.Client, read.Call, read.Return!.Value, read.Input, result);

    /// <summary>Overlapping operations that take effect in their order: reads, writes, and a third kind.</summary>
    private static Operation<Request, string>[] Drawn(
        Xoshiro256 random, int length, int clients, int values, Verb third)
    {
        ISequentialModel<string, Request, string> model =
            third == Verb.Append ? new TextModel() : new RegisterModel("");
        var (state, before) = (model.Initial, model.Initial);
        return
        [
            .. Enumerable.Range(1, length).Select(i =>
            {
                var value = $"{(values == int.MaxValue ? i : random.Below(values))};";
                var request = random.Below(8) switch
                {
                    < 4 => Request.Read("x"),
                    < 6 => new Request(third, "x", value, random.Below(4) == 0 ? before : state),
                    _ => Request.Write("x", value),
                };
                before = state;
                var result = model.Apply(before, request, out state);
                var (call, end) = ((10L * i) - random.Below(5 * clients), (10L * i) + random.Below(5 * clients));
                return Operation.Returned($"{i}", call, end, request, result);
            }),
        ];
    }
}

using Interview.Simulation.Histories;
using Interview.Simulation.Histories.Models;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Histories;

/// <summary>Histories of 85 operations with compare-and-set, as Jepsen records them.</summary>
public sealed class LongHistoryTests
{
    [Fact]
    public void A_dozen_operations_are_enough_to_contradict_each_other()
    {
        var sizes = new List<int>();
        for (var seed = 1UL; seed <= 40; seed++)
        {
            var history = Drawn(new Xoshiro256(seed));
            if (Checker.Linearizable(new RegisterModel(), history).Core is { } core)
            {
                sizes.Add(core.Operations.Length);
                Assert.True(core.IsMinimal);
                Assert.NotEqual(Outcome.Legal, WithOnly(core.Operations, history));
            }
        }

        Assert.InRange(sizes.Count, 10, 40);
        Assert.InRange(sizes.Average(), 1, 12);
    }

    /// <summary>Twenty clients overlap; a search that tried each read in turn would need a million states.</summary>
    [Fact]
    public void A_long_history_of_one_object_takes_a_few_states_for_each_operation()
    {
        var (random, value) = (new Xoshiro256(1), 0);
        var history = Enumerable.Range(0, 3_000).Select(i =>
        {
            var (call, end) = ((10 * i) - random.Below(95), (10 * i) + random.Below(95));
            return random.Below(2) == 0
                ? Operation.Returned($"{i % 20}", call, end, Request.Read("x"), $"{value}")
                : Operation.Returned($"{i % 20}", call, end, Request.Write("x", $"{value = i}"), Request.Done);
        }).ToArray();

        var result = Checker.Linearizable(new RegisterModel(), history);

        Assert.Equal(Outcome.Legal, result.Outcome);
        Assert.InRange(result.States, history.Length, 100 * history.Length);
    }

    [Fact]
    public void An_object_that_is_hard_to_judge_does_not_hide_the_fault_of_another_one()
    {
        var history = HistoryText.Read(string.Join(
            '\n',
            Enumerable.Range(1, 12).Select(i => $"C{i} 0..9 add hard {i}")
                .Append("R 0..9 read hard -> 1000")
                .Append("A 0..1 add easy 1")
                .Append("B 2..3 read easy -> 5")));

        var result = Consistency.Linearizable(
            new CounterModel(), history, request => request.Key, 5_000, TestContext.Current.CancellationToken);

        Assert.Equal(Outcome.Illegal, result.Outcome);
        Assert.All(result.Core!.Operations, value => Assert.Equal("easy", history[value].Input.Key));
    }

    [Fact]
    public void Objects_that_are_checked_side_by_side_share_one_budget()
    {
        // Each counter needs thousands of states, and together they have more than a thousand operations.
        var history = HistoryText.Read(string.Join('\n', Enumerable.Range(0, 100).SelectMany(key =>
            Enumerable.Range(1, 11).Select(i => $"C{i} 0..9 add k{key} {i}").Append($"R 0..9 read k{key} -> 61"))));

        ConsistencyResult Check(long states) => Consistency.Linearizable(
            new CounterModel(), history, request => request.Key, states, TestContext.Current.CancellationToken);

        var whole = Check(10_000_000);
        Assert.Equal(Outcome.Legal, whole.Outcome);
        Assert.Equal(whole.States, Check(whole.States).States);
        foreach (var states in new[] { whole.States - 1, 1_234 })
        {
            var cut = Check(states);
            Assert.Equal((Outcome.Unknown, states), (cut.Outcome, cut.States));
        }
    }

    /// <summary>Returns the verdict when all other operations may have happened at any time.</summary>
    private static Outcome WithOnly(IEnumerable<int> noted, Operation<Request, string>[] history) =>
        Checker.Linearizable(
            new RegisterModel(),
            [
                .. history.Select((one, i) => noted.Contains(i)
                    ? one
                    : Operation.Unknown<Request, string>($"{i}", -1000, one.Input)),
            ],
            maxStates: 20_000).Outcome;

    /// <summary>Operations that take effect in their order and overlap; reads in the middle are wrong.</summary>
    private static Operation<Request, string>[] Drawn(Xoshiro256 random)
    {
        var value = 0;
        var history = new List<Operation<Request, string>>();
        for (var i = 0; i < 85; i++)
        {
            var (client, call, end) = ($"c{i}", (10 * i) - random.Below(40), (10 * i) + random.Below(40));
            var (next, expected) = (random.Below(5), random.Below(5));
            switch (random.Below(3))
            {
                case 0:
                    var read = i is > 40 and < 45 ? (value + 1) % 5 : value;
                    history.Add(Operation.Returned(client, call, end, Request.Read("x"), $"{read}"));
                    break;
                case 1:
                    history.Add(Operation.Returned(client, call, end, Request.Write("x", $"{next}"), Request.Done));
                    value = next;
                    break;
                case 2 when value == expected:
                    var swap = new Request(Verb.CompareAndSet, "x", $"{next}", $"{expected}");
                    history.Add(Operation.Returned(client, call, end, swap, "yes"));
                    value = next;
                    break;
            }
        }

        return [.. history];
    }
}

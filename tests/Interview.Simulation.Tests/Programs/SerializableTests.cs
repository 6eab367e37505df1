using FsCheck;
using FsCheck.Fluent;
using Interview.Simulation.Programs;

namespace Interview.Simulation.Tests.Programs;

/// <summary>
/// Under serializable isolation, the committed transactions of any schedule must match some serial order. The test
/// enumerates the orders independently. Deadlocked transactions count as uncommitted.
/// </summary>
public sealed class SerializableTests
{
    private static Gen<string> Operations { get; } = Gen.Elements(
        "read x -> v", "read y -> v", "read z -> v", "read y -> w", "write x = v + 1", "write y = w + 10",
        "write z = v - w + 100", "update x = x + 7", "update y = y + 3 when y <= 5", "skip");

    private static Gen<string[]> Transactions { get; } =
        from first in Operations
        from second in Operations
        from third in Operations
        from end in Gen.Elements("commit", "skip; commit")
        select (string[])[$"begin serializable; compute v = 0; compute w = 0; {first}", second, $"{third}; {end}"];

    [Fact]
    [Trait("Category", "Sampled")]
    public void Committed_transactions_are_equivalent_to_some_serial_order()
    {
        var programs =
            from a in Transactions
            from b in Transactions
            from c in Transactions
            select (string[][])[a, b, c];

        Check.One(
            Config.QuickThrowOnFailure.WithMaxTest(Sweep.Count(30)).WithReplay(20261120, 1),
            Prop.ForAll(programs.ToArbitrary(), threads =>
            {
                var space = Texts.Schedules(Program(threads));
                return space.CountWhere(state => !IsSerial(threads, state)).IsZero;
            }));
    }

    private static bool IsSerial(string[][] threads, ProgramState state)
    {
        int[] committed = [.. Enumerable.Range(0, threads.Length)
            .Where(thread => state.Threads[thread].End == ThreadEnd.None
                && state.Threads[thread].Next == threads[thread].Length)];
        return Orders(threads.Length)
            .Where(order => order.Order().SequenceEqual(committed))
            .Any(order => Signature(threads, order) == Signature(state, committed));
    }

    /// <summary>The final values and what each committed thread has in its locals.</summary>
    private static string Signature(ProgramState state, int[] committed) => string.Join(
        ' ', state.Values.Concat(committed.SelectMany(thread => state.Threads[thread].Locals)));

    /// <summary>Returns the signature from running the given threads serially.</summary>
    private static string Signature(string[][] threads, int[] order)
    {
        var system = new ProgramSystem(Program(threads));
        var state = system.Initial;
        foreach (var thread in order.SelectMany(thread => Enumerable.Repeat(thread, threads[thread].Length)))
        {
            system.TryApply(state, new Turn(thread), out state);
        }

        return Signature(state, [.. order.Order()]);
    }

    /// <summary>Every order of every subset.</summary>
    private static IEnumerable<int[]> Orders(int count) => Extend([], count);

    private static IEnumerable<int[]> Extend(int[] order, int count) => Enumerable.Range(0, count)
        .Where(next => !order.Contains(next))
        .SelectMany(next => Extend([.. order, next], count))
        .Prepend(order);

    private static ConcurrentProgram Program(string[][] threads) => ProgramText.Parse(
        "shared x = 0\nshared y = 0\nshared z = 0\n" + string.Concat(threads.Index().Select(thread =>
            $"thread {"ABC"[thread.Index]}\n{string.Join('\n', thread.Item)}\n")));
}

using Interview.Simulation.Histories;
using Interview.Simulation.Histories.Models;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Histories;

public sealed class SequentialTests
{
    private static readonly ObjectsModel<string> Store = new(new RegisterModel());

    [Fact]
    public void A_stale_read_is_sequential_but_not_linearizable()
    {
        var history = HistoryText.Read("A 0..1 write x 1; B 2..3 read x -> 0; B 4..5 read x -> 1");

        Assert.Equal(Outcome.Illegal, Checker.Linearizable(Store, history).Outcome);
        var result = Checker.Sequential(Store, history);
        Assert.Equal(Outcome.Legal, result.Outcome);
        Assert.Equal([1, 0, 2], result.Order);
    }

    [Fact]
    public void A_client_that_misses_its_own_write_is_not_sequential()
    {
        var result = Checker.Sequential(Store, HistoryText.Read("A 0..1 write x 1; A 2..3 read x -> 0"));

        Assert.Equal(Outcome.Illegal, result.Outcome);
        Assert.Equal([0, 1], result.Core!.Operations);
    }

    /// <summary>Herlihy and Wing, 1990, section 3.3: two queues, here two registers (store buffering).</summary>
    [Fact]
    public void Objects_that_are_sequential_alone_need_not_be_so_together()
    {
        const string X = "A 0..1 write x 1; B 2..3 read x -> 0";
        const string Y = "B 0..1 write y 1; A 2..3 read y -> 0";

        Assert.Equal(Outcome.Legal, Checker.Sequential(Store, HistoryText.Read(X)).Outcome);
        Assert.Equal(Outcome.Legal, Checker.Sequential(Store, HistoryText.Read(Y)).Outcome);
        Assert.Equal(Outcome.Illegal, Checker.Sequential(Store, HistoryText.Read($"{X}; {Y}")).Outcome);
    }

    [Fact]
    public void A_budget_that_ends_gives_no_verdict()
    {
        var history = HistoryText.Read("A 0..1 write x 1; B 0..1 write x 2; C 0..1 read x -> 3");

        Assert.Equal(Outcome.Unknown, Checker.Sequential(Store, history, maxStates: 2).Outcome);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(5)]
    public void Steps_and_memory_grow_with_the_history_and_not_with_its_square(int behind)
    {
        var (fewSteps, fewBytes) = Cost(ReadFromReplicas(1_000, behind));
        var (manySteps, manyBytes) = Cost(ReadFromReplicas(4_000, behind));

        Assert.InRange(manySteps, 4_000, 6 * fewSteps);
        Assert.InRange(manyBytes, 0, 6 * fewBytes);
    }

    /// <summary>How often the check applies an operation, and how many bytes it allocates.</summary>
    private static (long Steps, long Bytes) Cost(Operation<Request, string>[] history)
    {
        var model = new CountedModel();
        var before = GC.GetAllocatedBytesForCurrentThread();
        Assert.Equal(Outcome.Legal, Checker.Sequential(model, history).Outcome);
        return (model.Steps, GC.GetAllocatedBytesForCurrentThread() - before);
    }

    /// <summary>Ten clients write to a primary; each reads from a replica that may be some writes behind.</summary>
    private static Operation<Request, string>[] ReadFromReplicas(int operations, int behind)
    {
        var random = new Xoshiro256(1);
        var values = new List<string> { "0" };
        var seen = new int[10];
        return
        [
            .. Enumerable.Range(0, operations).Select(i =>
            {
                var (client, call, end) = (i % 10, (10 * i) - random.Below(45), (10 * i) + random.Below(45));
                if (random.Below(2) == 0)
                {
                    seen[client] = Math.Max(seen[client], values.Count - 1 - random.Below(behind + 1));
                    return Operation.Returned($"{client}", call, end, Request.Read("x"), values[seen[client]]);
                }

                seen[client] = values.Count;
                values.Add($"{i}");
                return Operation.Returned($"{client}", call, end, Request.Write("x", $"{i}"), Request.Done);
            }),
        ];
    }

    private sealed class CountedModel : ISequentialModel<string, Request, string>
    {
        private readonly RegisterModel _register = new();

        public long Steps { get; private set; }

        public string Initial => _register.Initial;

        public string Apply(in string state, in Request operation, out string next)
        {
            Steps++;
            return _register.Apply(state, operation, out next);
        }

        public ulong Fingerprint(in string state) => _register.Fingerprint(state);

        public bool ChangesNothing(in Request operation, string result) =>
            _register.ChangesNothing(operation, result);
    }
}

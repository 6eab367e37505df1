using FsCheck;
using FsCheck.Fluent;
using Interview.Simulation.Histories;
using Interview.Simulation.Histories.Models;
using Outcome = Interview.Simulation.Histories.Outcome;

namespace Interview.Simulation.Tests.Histories;

/// <summary>Compares the checkers with a brute-force search of all orders.</summary>
public sealed class ConsistencyProperties
{
    private static readonly Config Config = Config.QuickThrowOnFailure.WithMaxTest(1500).WithReplay(2026, 1);

    private static readonly ObjectsModel<string> Store = new(new RegisterModel());

    [Fact]
    public void Linearizable_means_that_some_order_of_all_orders_explains_it()
    {
        var legal = 0;
        ForAll(SmallHistories.OfRegisters, history =>
        {
            var result = Checker.Linearizable(Store, history);
            legal += result.Outcome == Outcome.Legal ? 1 : 0;
            return result.Outcome == (NaiveCheck.IsLinearizable(Store, history) ? Outcome.Legal : Outcome.Illegal);
        });
        ForAll(SmallHistories.OfQueues, history => IsLegal(Checker.Linearizable(new QueueModel(), history))
            == NaiveCheck.IsLinearizable(new QueueModel(), history));
        ForAll(SmallHistories.OfCounters, history => IsLegal(Checker.Linearizable(new CounterModel(), history))
            == NaiveCheck.IsLinearizable(new CounterModel(), history));
        Assert.InRange(legal, 150, 1350);
    }

    [Fact]
    public void Sequential_means_that_some_order_keeps_the_order_of_each_client()
    {
        ForAll(SmallHistories.OfRegisters, history =>
            IsLegal(Checker.Sequential(Store, history)) == NaiveCheck.IsSequential(Store, history));
        ForAll(SmallHistories.OfQueues, history => IsLegal(Checker.Sequential(new QueueModel(), history))
            == NaiveCheck.IsSequential(new QueueModel(), history));
    }

    /// <summary>The checker tries orders in a different sequence for long histories.</summary>
    [Fact]
    public void Reads_of_an_object_that_nobody_changes_leave_a_verdict_as_it_is()
    {
        var reads = HistoryText.Read(string.Join('\n', Enumerable.Range(0, 16).Select(i => $"D {i}..{i} read z -> 0")));
        ForAll(SmallHistories.OfRegisters, history =>
            IsLegal(Checker.Sequential(Store, [.. history, .. reads])) == NaiveCheck.IsSequential(Store, history));
    }

    [Fact]
    public void Checking_key_by_key_gives_the_verdict_on_the_whole() => ForAll(SmallHistories.OfRegisters, history =>
        IsLegal(Checker.LinearizableByKey(new RegisterModel(), history))
            == IsLegal(Checker.Linearizable(Store, history)));

    [Fact]
    public void Linearizable_implies_sequential() => ForAll(SmallHistories.OfRegisters, history =>
        !IsLegal(Checker.Linearizable(Store, history)) || IsLegal(Checker.Sequential(Store, history)));

    [Fact]
    public void A_legal_order_explains_every_answer_and_respects_real_time() =>
        ForAll(SmallHistories.OfRegisters, history =>
        {
            var result = Checker.LinearizableByKey(new RegisterModel(), history);
            return result.Outcome == Outcome.Illegal || Explains(history, [.. result.Order]);
        });

    [Fact]
    public void Nothing_can_be_left_out_of_a_core()
    {
        ForAll(SmallHistories.OfRegisters, history => IsCore(Store, history, Checker.Linearizable(Store, history)));
        ForAll(SmallHistories.OfQueues, history =>
            IsCore(new QueueModel(), history, Checker.Linearizable(new QueueModel(), history)));
    }

    [Fact]
    public void A_history_reads_back_from_its_text() => ForAll(SmallHistories.OfRegisters, history =>
        HistoryText.Read(HistoryText.Write(history)).SequenceEqual(history));

    private static bool IsCore<TState>(
        ISequentialModel<TState, Request, string> model, Operation<Request, string>[] history, ConsistencyResult result)
        where TState : IEquatable<TState>
    {
        if (result.Core is not { } core)
        {
            return result.Outcome == Outcome.Legal;
        }

        // An omitted operation may have happened at any time, or never. Model that by removing its timestamps.
        bool Legal(IEnumerable<int> noted) => NaiveCheck.IsLinearizable(
            model,
            history.Index().Where(item => item.Item.End != OperationEnd.Failed)
                .Select(item => noted.Contains(item.Index) ? item.Item : AnyTime(item.Item, item.Index)));
        return core.IsMinimal
            && !Legal(core.Operations)
            && core.Operations.All(operation => Legal(core.Operations.Where(other => other != operation)));
    }

    private static Operation<Request, string> AnyTime(Operation<Request, string> operation, int number) =>
        Operation.Unknown<Request, string>($"{operation.Client}{number}", -1000, operation.Input);

    private static bool Explains(Operation<Request, string>[] history, int[] order)
    {
        var state = Store.Initial;
        var answersFit = order.All(value =>
        {
            var result = Store.Apply(state, history[value].Input, out state);
            return history[value].End == OperationEnd.Unknown || result == history[value].Result;
        });
        var isInTime = order.Index().All(later =>
            order[..later.Index].All(earlier => !(history[later.Item].Return < history[earlier].Call)));
        return answersFit && isInTime && history.Index()
            .Where(item => item.Item.End == OperationEnd.Returned).All(item => order.Contains(item.Index));
    }

    private static bool IsLegal(ConsistencyResult result) => result.Outcome == Outcome.Legal;

    private static void ForAll(
        Gen<Operation<Request, string>[]> histories, Func<Operation<Request, string>[], bool> holds) =>
        Check.One(Config, Prop.ForAll(histories.ToArbitrary(), holds));
}

using System.Collections.Immutable;
using FsCheck;
using FsCheck.Fluent;
using Interview.Simulation.Histories;
using Interview.Simulation.Histories.Transactions;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Histories.Transactions;

public sealed class ListAppendProperties
{
    private static readonly Config Config = Config.QuickThrowOnFailure.WithMaxTest(300).WithReplay(5, 1);

    /// <summary>For each step its transaction, its list and whether it appends.</summary>
    private static readonly Arbitrary<(int Transaction, string Key, bool Appends)[]> Scripts =
        (from transaction in Gen.Choose(0, 4)
         from key in Gen.Elements("x", "y")
         from appends in Gen.Elements(true, false)
         select (transaction, key, appends)).ArrayOf(12).ToArbitrary();

    [Fact]
    public void Transactions_that_run_one_after_the_other_show_no_anomaly() => Prop.ForAll(Scripts, script =>
        Consistency.ListAppend(Shuffled(Played([.. script.OrderBy(step => step.Transaction)]))).Anomalies.IsEmpty)
        .Check(Config);

    [Fact]
    public void Steps_on_one_copy_in_any_order_never_read_garbage_or_disagree_on_an_order() =>
        Prop.ForAll(Scripts, script => Consistency.ListAppend(Played(script)).Anomalies.All(anomaly =>
            anomaly.Kind is not (AnomalyKind.Garbage or AnomalyKind.IncompatibleOrder or AnomalyKind.G1a)))
            .Check(Config);

    [Fact]
    public void A_stronger_level_accepts_nothing_that_a_weaker_one_refuses() => Prop.ForAll(Scripts, script =>
    {
        var report = Consistency.ListAppend(Played(script));
        var accepts = Enum.GetValues<IsolationLevel>().Select(report.IsAcceptedBy).ToArray();
        return accepts.Order().Reverse().SequenceEqual(accepts);
    }).Check(Config);

    /// <summary>Runs the steps in their order on one copy of the lists.</summary>
    private static Transaction[] Played((int Transaction, string Key, bool Appends)[] script)
    {
        var lists = new Dictionary<string, ImmutableArray<int>>(StringComparer.Ordinal) { ["x"] = [], ["y"] = [] };
        var steps = Enumerable.Range(0, 5).Select(_ => new List<ListStep>()).ToArray();
        foreach (var (i, (transaction, key, appends)) in script.Index())
        {
            lists[key] = appends ? lists[key].Add(i) : lists[key];
            steps[transaction].Add(appends ? new AppendStep(key, i) : new ReadStep(key, lists[key]));
        }

        return [.. steps.Select((done, i) => new Transaction($"T{i + 1}", OperationEnd.Returned, [.. done]))];
    }

    /// <summary>Reorders the transactions, because their input order must not matter.</summary>
    private static Transaction[] Shuffled(Transaction[] transactions) =>
        [transactions[3], transactions[0], transactions[4], transactions[2], transactions[1]];
}

using Interview.Simulation.Histories;
using Interview.Simulation.Histories.Transactions;

namespace Interview.Web.Library.Answering.Drills;

/// <summary>Describes transactions on lists.</summary>
internal static class TransactionLabels
{
    /// <summary>Describes a transaction's steps, in order.</summary>
    public static string DescribeSteps(Transaction transaction) =>
        string.Join("; ", transaction.Steps.Select(DescribeStep));

    /// <summary>Describes how a transaction ended.</summary>
    public static string DescribeOutcome(Transaction transaction) => transaction.End switch
    {
        OperationEnd.Returned => "committed",
        OperationEnd.Failed => "rolled back",
        _ => "outcome unknown",
    };

    private static string DescribeStep(ListStep step) => step switch
    {
        AppendStep append => $"append {append.Value} to {append.Key}",
        ReadStep read => $"read {read.Key} → {read.Text}",
    };
}

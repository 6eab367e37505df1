using System.Collections.Immutable;
using Interview.Simulation.Histories.Transactions;

namespace Interview.Simulation.Scenarios.Drills;

/// <summary>An exercise in identifying the isolation anomaly in a history of list-append transactions.</summary>
public sealed class AnomalyDrill : HistoryDrill
{
    private const string None = "none";

    private static readonly ImmutableArray<(AnomalyKind Kind, HistoryWord Word)> Kinds =
    [
        (AnomalyKind.G0, new("write-cycle", "Write cycle (G0): two transactions' appends interleave")),
        (AnomalyKind.G1a, new("aborted-read", "Aborted read (G1a): a read sees a write that was rolled back")),
        (AnomalyKind.G1b, new("intermediate-read", "Intermediate read (G1b): a read sees a non-final write")),
        (AnomalyKind.G1c, new("circular-flow", "Circular information flow (G1c): each read what the other wrote")),
        (AnomalyKind.LostUpdate, new("lost-update", "Lost update: both read one version and both write")),
        (AnomalyKind.GSingle, new("read-skew", "Read skew (G-single): reads see only part of another transaction")),
        (AnomalyKind.G2Item, new("write-skew", "Write skew (G2-item): each overlooks what the other writes")),
    ];

    /// <summary>Initializes the drill by parsing a transaction history.</summary>
    /// <param name="history">The text form of transactions; see <see cref="TransactionText"/>.</param>
    /// <exception cref="FormatException">The text is malformed.</exception>
    public AnomalyDrill(string history)
    {
        Transactions = TransactionText.Read(history);
    }

    /// <summary>The transactions, in the order of the text.</summary>
    public ImmutableArray<Transaction> Transactions { get; }

    /// <inheritdoc/>
    public override ImmutableArray<HistoryWord> Words { get; } =
        [.. Kinds.Select(kind => kind.Word), new(None, "None of these: it is serializable")];

    private protected override HistoryFinding Check()
    {
        var found = Histories.Consistency.ListAppend(Transactions).Anomalies;
        if (found.IsEmpty)
        {
            return new([None], ["The reads are consistent with a serial order of the transactions."]);
        }

        var names = found
            .SelectMany(anomaly => Kinds.Where(kind => kind.Kind == anomaly.Kind))
            .Select(kind => kind.Word.Name);
        var reasons = found.Select(anomaly => anomaly.Sentence);
        return new([.. names], [.. reasons]);
    }
}

using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Histories;
using Interview.Simulation.Histories.Models;

namespace Interview.Simulation.Scenarios.Drills;

/// <summary>An exercise in classifying a history as linearizable, only sequentially consistent, or neither.</summary>
public sealed class ConsistencyDrill : HistoryDrill
{
    internal const string Linearizable = "linearizable";
    internal const string NotLinearizable = "not-linearizable";
    internal const string Sequential = "sequential";
    internal const string Neither = "neither";

    private readonly bool _asksSequential;
    private readonly ObjectKind _kind;

    /// <summary>Initializes the drill by parsing an operation history.</summary>
    /// <param name="history">The text form of a history; see <see cref="HistoryText"/>.</param>
    /// <param name="asksSequential">Whether the drill also asks about sequential consistency.</param>
    /// <exception cref="FormatException">
    /// The text is malformed, has no operations, or mixes kinds of objects.
    /// </exception>
    public ConsistencyDrill(string history, bool asksSequential)
    {
        Operations = HistoryText.Read(history);
        _asksSequential = asksSequential;
        if (Operations.IsEmpty)
        {
            throw new FormatException("The history has no operations.");
        }

        _kind = ObjectKinds.Of(Operations);
        if (asksSequential)
        {
            Words =
            [
                new(Linearizable, "Linearizable"),
                new(Sequential, "Sequentially consistent, but not linearizable"),
                new(Neither, "Neither linearizable nor sequentially consistent"),
            ];
        }
        else
        {
            Words = [new(Linearizable, "Linearizable"), new(NotLinearizable, "Not linearizable")];
        }
    }

    /// <summary>The operations, in the order of the text.</summary>
    public ImmutableArray<Operation<Request, string>> Operations { get; }

    /// <inheritdoc/>
    public override ImmutableArray<HistoryWord> Words { get; }

    private protected override HistoryFinding Check()
    {
        var (linear, sequential) = _kind switch
        {
            ObjectKind.Counter => Check(new CounterModel()),
            ObjectKind.Queue => Check(new QueueModel()),
            ObjectKind.List => Check(new ListModel()),
            _ => Check(new RegisterModel()),
        };
        return (linear.Outcome, _asksSequential, sequential.Outcome) switch
        {
            (Outcome.Legal, _, _) => new(
                [Linearizable], [FormatOrder(linear, "This order respects real time and explains every result")]),
            (Outcome.Illegal, false, _) => new([NotLinearizable], Contradiction(linear, "times")),
            (Outcome.Illegal, true, Outcome.Legal) => new(
                [Sequential],
                [
                    .. Contradiction(linear, "times"),
                    FormatOrder(sequential, "Ignoring real time across clients, this order explains every result"),
                ]),
            (Outcome.Illegal, true, Outcome.Illegal) => new(
                [Neither], Contradiction(sequential, "orders within each client")),
            _ => new([], []),
        };
    }

    private (ConsistencyResult Linear, ConsistencyResult Sequential) Check<TState>(
        ISequentialModel<TState, Request, string> model)
        where TState : IEquatable<TState> => (
            Consistency.Linearizable(model, Operations, request => request.Key),
            Consistency.Sequential(new ObjectsModel<TState>(model), Operations));

    private string FormatOrder(ConsistencyResult result, string introduction) =>
        $"{introduction}: {string.Join("; ", result.Order.Select(index => Format(Operations[index])))}.";

    private ImmutableArray<string> Contradiction(ConsistencyResult result, string constraints)
    {
        var core = result.Core!;
        var indexes = core.Operations.Concat(core.Context).Distinct().Order().ToList();
        var operations = string.Join("; ", indexes.Select(index => FormatWithTimes(Operations[index])));
        var text = $"The {constraints} and results of these operations contradict each other: {operations}.";
        if (core.IsMinimal && core.Operations.Length > 1)
        {
            text += " Remove any one of them and the rest can be explained.";
        }

        return [text];
    }

    private static string FormatWithTimes(Operation<Request, string> operation)
    {
        var end = operation.Return?.ToString(CultureInfo.InvariantCulture) ?? "an unknown time";
        return string.Create(CultureInfo.InvariantCulture, $"{Format(operation)} ({operation.Call} to {end})");
    }

    /// <summary>Formats an operation, such as "B: read x, gets 1".</summary>
    private static string Format(Operation<Request, string> operation) => operation switch
    {
        { End: OperationEnd.Returned, Result: { } result } when result != Request.Done =>
            $"{operation.Client}: {operation.Input}, gets {result}",
        _ => $"{operation.Client}: {operation.Input}",
    };
}

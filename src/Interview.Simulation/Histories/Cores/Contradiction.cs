using System.Globalization;
using static Interview.Simulation.Histories.Cores.RegisterEffects;

namespace Interview.Simulation.Histories.Cores;

/// <summary>Explains in one sentence why operations on an object contradict each other.</summary>
/// <remarks>
/// For a register, it looks for a self-contained reason: a value that was observed before it was written, or after it
/// was overwritten. Otherwise it reports the last operation.
/// </remarks>
internal sealed class Contradiction
{
    /// <summary>Each pair in a core is compared with the whole history, which is too slow for larger cores.</summary>
    private const int MaxOperations = 128;

    private const int MaxValueLength = 60;
    private const int TruncatedLength = 50;

    private readonly HistoryFile _file;
    private readonly Operation<Request, string>[] _core;
    private readonly Operation<Request, string>[] _operationsOnKey;

    public Contradiction(HistoryFile file, IllegalCore core)
    {
        _file = file;
        _core =
            [.. core.Operations.Select(operation => file.Operations[operation]).OrderBy(operation => operation.Call)];
        _operationsOnKey =
        [
            .. file.Operations.Where(
                operation => operation.End != OperationEnd.Failed && operation.Input.Key == _core[0].Input.Key),
        ];
    }

    public string Explain()
    {
        var sentence = ExplainRegisterPattern() ?? ExplainLastOperation();
        if (sentence.StartsWith($"{_file.ClientWord} ", StringComparison.Ordinal))
        {
            return $"{char.ToUpperInvariant(sentence[0])}{sentence[1..]}";
        }

        return sentence;
    }

    private static (string Past, string Participle, string Target) Words(Operation<Request, string> operation) =>
        operation.Input.Verb switch
        {
            Verb.Read when string.IsNullOrEmpty(operation.Result) => ("read", "read", "nothing"),
            Verb.Read => ("read", "read", Truncate(operation.Result)),
            Verb.Write => ("wrote", "written", operation.Input.Value),
            Verb.CompareAndSet when operation.Result == "no" => ("did not find", "not found", operation.Input.Expected),
            Verb.CompareAndSet => ("replaced", "replaced", $"{operation.Input.Expected} with {operation.Input.Value}"),
            Verb.Dequeue => ("dequeued", "dequeued", operation.Result!),
            Verb.Enqueue => ("enqueued", "enqueued", operation.Input.Value),
            Verb.Append => ("appended", "appended", operation.Input.Value),
            _ => ("added", "added", operation.Input.Value),
        };

    /// <summary>Truncates a long list or string to its end, which is the part that changes.</summary>
    private static string Truncate(string value) =>
        value.Length > MaxValueLength ? $"…{value[^TruncatedLength..]}" : value;

    private string ClientName(Operation<Request, string> operation) =>
        operation.Client.All(char.IsAsciiDigit) ? $"{_file.ClientWord} {operation.Client}" : operation.Client;

    /// <summary>What an operation did, as in "B wrote 1".</summary>
    private string DescribePast(Operation<Request, string> operation) =>
        $"{ClientName(operation)} {Words(operation).Past} {Words(operation).Target}";

    /// <summary>What an operation did earlier, as in "B had written 1".</summary>
    private string DescribeEarlier(Operation<Request, string> operation) =>
        $"{ClientName(operation)} had {Words(operation).Participle} {Words(operation).Target}";

    private string? ExplainRegisterPattern()
    {
        if (_file.Kind != ObjectKind.Register || _core.Length > MaxOperations)
        {
            return null;
        }

        return ExplainUnwrittenValue() ?? ExplainStaleValue() ?? ExplainExcessSwaps();
    }

    private string? ExplainUnwrittenValue()
    {
        foreach (var later in _core)
        {
            var value = Needs(later);
            if (value is null || value == _file.Initial || CanBeStored(value, later, since: long.MinValue))
            {
                continue;
            }

            var isEverWritten =
                Array.Exists(_operationsOnKey, operation => Stores(operation) == value && operation != later);
            return isEverWritten
                ? $"{DescribePast(later)} before anything had written {value}."
                : $"{DescribePast(later)}, and nothing ever wrote {value}.";
        }

        return null;
    }

    private string? ExplainStaleValue()
    {
        foreach (var later in _core)
        {
            var value = Needs(later);
            if (value is null)
            {
                continue;
            }

            var predecessors = _core
                .Where(operation => operation.Return < later.Call)
                .OrderByDescending(operation => operation.Return);
            foreach (var earlier in predecessors)
            {
                var valueLeft = Leaves(earlier);
                if (valueLeft is not null && valueLeft != value && !CanBeStored(value, later, earlier.Call))
                {
                    return $"{DescribePast(later)} after {DescribeEarlier(earlier)}, and nothing wrote "
                        + $"{value} in between.";
                }
            }
        }

        return null;
    }

    /// <summary>
    /// Explains a value that compare-and-set replaced more often than it was written, or returns null.
    /// </summary>
    private string? ExplainExcessSwaps()
    {
        var swaps = _core.Where(operation => operation.Input.Verb == Verb.CompareAndSet);
        foreach (var value in swaps.Select(Needs).OfType<string>())
        {
            var replaced = _operationsOnKey.Count(operation =>
                operation.Input.Verb == Verb.CompareAndSet && Needs(operation) == value
                && operation.Input.Value != value);
            var stored = _operationsOnKey.Count(operation => Stores(operation) == value);
            if (value == _file.Initial)
            {
                stored++;
            }

            if (replaced > stored)
            {
                var times = stored == 1 ? "once" : string.Create(CultureInfo.InvariantCulture, $"{stored} times");
                return string.Create(
                    CultureInfo.InvariantCulture,
                    $"{value} was replaced {replaced} times, but was there only {times}.");
            }
        }

        return null;
    }

    private string ExplainLastOperation()
    {
        var last = Array.FindLast(_core, operation => operation.End == OperationEnd.Returned) ?? _core[^1];
        var first = _core[0];
        return _core.Length switch
        {
            1 => $"{DescribePast(last)}, which no order of the operations explains.",
            2 when first.Return < last.Call =>
                $"{DescribePast(last)} after {DescribeEarlier(first)}, and no order explains both.",
            _ => string.Create(
                CultureInfo.InvariantCulture,
                $"{DescribePast(last)}, which no order allows together with the other {_core.Length - 1} operations."),
        };
    }

    /// <summary>Whether another operation could have written a value between a time and an operation.</summary>
    private bool CanBeStored(string value, Operation<Request, string> before, long since) =>
        Array.Exists(_operationsOnKey, operation =>
        {
            var isOtherWrite = operation != before && Stores(operation) == value;
            var isInTime = operation.Call <= before.Return && (operation.Return is null || operation.Return >= since);
            return isOtherWrite && isInTime;
        });
}

namespace Interview.Simulation.Histories;

/// <summary>Turns the keys and values of one JSON line into an operation.</summary>
internal sealed class HistoryJsonLine
{
    private readonly JsonFields _fields;
    private readonly HistoryTimes _times;

    private HistoryJsonLine(JsonFields fields, HistoryTimes times)
    {
        _fields = fields;
        _times = times;
    }

    /// <summary>Reads a line.</summary>
    /// <param name="number">The one-based line number.</param>
    /// <param name="times">Reads the times of the whole history.</param>
    public static Operation<Request, string> Read(string line, int number, HistoryTimes times) =>
        new HistoryJsonLine(new JsonFields(line, number), times).Read();

    private Operation<Request, string> Read()
    {
        var client = _fields.Text("client");
        var call = Time("call") ?? throw _fields.Missing("call");
        var end = Time("return");
        if (end < call)
        {
            throw _fields.Fault("return", "a return time no earlier than the call");
        }

        var request = ReadRequest();
        if (Failed())
        {
            return Operation.Failed<Request, string>(
                client, call, end ?? throw _fields.Missing("return"), request);
        }

        if (end is null)
        {
            return RequireAbsent("result", "no result, since there is no return time",
                Operation.Unknown<Request, string>(client, call, request));
        }

        return Operation.Returned(client, call, end.Value, request, Result(request));
    }

    private long? Time(string key) => _fields.Find(key) is { } text and not "null"
        ? _times.Read(text, expected => _fields.Fault(key, expected))
        : null;

    private Request ReadRequest()
    {
        var word = _fields.Text("do");
        foreach (var (known, verb, hasExpected, hasValue) in HistoryText.Verbs)
        {
            if (string.Equals(word, known, StringComparison.OrdinalIgnoreCase))
            {
                var request = new Request(
                    verb,
                    _fields.Text("key"),
                    hasValue ? _fields.Text("value") : string.Empty,
                    hasExpected ? _fields.Text("expected") : string.Empty);
                if (!hasValue)
                {
                    request = RequireAbsent("value", $"no value, since {word} takes none", request);
                }

                return hasExpected
                    ? request
                    : RequireAbsent("expected", "no expected value, which only cas takes", request);
            }
        }

        throw _fields.Fault("do", HistoryText.KnownVerbs);
    }

    private bool Failed() => _fields.Find("failed") switch
    {
        null or "false" => false,
        "true" => RequireAbsent("result", "no result, since it failed", value: true),
        _ => throw _fields.Fault("failed", "true or false"),
    };

    private string Result(Request request) =>
        _fields.Find("result") is null && HistoryText.IsPlain(request)
            ? Request.Done
            : HistoryText.AnswerTo(request, _fields.Text("result"));

    /// <summary>Returns the value, or throws if a forbidden key is present.</summary>
    private T RequireAbsent<T>(string key, string expected, T value)
    {
        if (_fields.Find(key) is not null)
        {
            throw _fields.Fault(key, expected);
        }

        return value;
    }
}

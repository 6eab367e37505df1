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
            var failedAt = end ?? throw _fields.Missing("return");
            return Operation.Failed<Request, string>(client, call, failedAt, request);
        }

        if (end is null)
        {
            RequireAbsent("result", "no result, since there is no return time");
            return Operation.Unknown<Request, string>(client, call, request);
        }

        return Operation.Returned(client, call, end.Value, request, Result(request));
    }

    private long? Time(string key)
    {
        var text = _fields.Find(key);
        if (text is null or "null")
        {
            return null;
        }

        return _times.Read(text, expected => _fields.Fault(key, expected));
    }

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
                    RequireAbsent("value", $"no value, since {word} takes none");
                }

                if (!hasExpected)
                {
                    RequireAbsent("expected", "no expected value, which only cas takes");
                }

                return request;
            }
        }

        throw _fields.Fault("do", HistoryText.KnownVerbs);
    }

    private bool Failed()
    {
        var failed = _fields.Find("failed");
        if (failed is null or "false")
        {
            return false;
        }

        if (failed != "true")
        {
            throw _fields.Fault("failed", "true or false");
        }

        RequireAbsent("result", "no result, since it failed");
        return true;
    }

    private string Result(Request request)
    {
        if (_fields.Find("result") is null && HistoryText.IsPlain(request))
        {
            return Request.Done;
        }

        return HistoryText.AnswerTo(request, _fields.Text("result"));
    }

    private void RequireAbsent(string key, string expected)
    {
        if (_fields.Find(key) is not null)
        {
            throw _fields.Fault(key, expected);
        }
    }
}

using System.Collections.Immutable;
using FsCheck;
using FsCheck.Fluent;
using Interview.Simulation.Histories;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Histories;

public sealed class HistoryJsonTests
{
    [Fact]
    public void A_line_says_the_same_as_the_text_form()
    {
        var history = HistoryJson.Read("""
            {"client": "A", "call": 0, "return": 100, "do": "write", "key": "x", "value": 100}
            {"client": "B", "call": 25, "return": 75, "do": "read", "key": "x", "result": 100}

            {"client": "C", "call": 30, "do": "read", "key": "x"}
            {"client": "D", "call": 40, "return": 50, "do": "read", "key": "x", "failed": true}
            {"key": "x", "do": "cas", "expected": 1, "value": "2", "result": "no", "return": 6, "call": -5, "client": 7}
            {"client": "F", "call": 1, "return": 2, "do": "read", "key": "l", "result": [1, "b", null]}
            {"client": "G", "call": 1, "return": 2, "do": "add", "key": "n", "value": 3, "failed": false}
            """);

        Assert.Equal(
            """
            A 0..100 write x 100
            B 25..75 read x -> 100
            C 30.. read x
            D 40..50 read x failed
            7 -5..6 cas x 1 2 -> no
            F 1..2 read l -> [1 b null]
            G 1..2 add n 3

            """,
            HistoryText.Write(history));
    }

    [Fact]
    public void A_history_is_written_a_line_for_each_operation()
    {
        var history = HistoryText.Read("A 0..10 write x é ; B 5.. cas x 1 2 ; C 1..2 dequeue q failed");

        Assert.Equal(
            """
            {"client":"A","call":0,"return":10,"do":"write","key":"x","value":"é","result":"ok"}
            {"client":"B","call":5,"do":"cas","key":"x","expected":"1","value":"2"}
            {"client":"C","call":1,"return":2,"do":"dequeue","key":"q","failed":true}

            """,
            HistoryJson.Write(history));
    }

    [Fact]
    public void What_is_written_is_read_again() =>
        Prop.ForAll<ulong>(seed =>
        {
            var history = Drawn(new Xoshiro256(seed));
            return HistoryJson.Read(HistoryJson.Write(history)).SequenceEqual(history);
        }).Check(Config.QuickThrowOnFailure.WithReplay(2026, 1));

    [Theory]
    [InlineData("read x", "Line 1, column 1: expected a JSON object; 'r' is an invalid start of a value.")]
    [InlineData("[1]", "Line 1, column 1: expected an object such as {\"client\": \"A\", \"call\": 0}.")]
    [InlineData("{\"client\": \"A\"", "Line 1, column 15: expected a JSON object; ")]
    [InlineData("{\"é\": 1}", "Line 1, column 2: expected one of the keys client, call, return, do, key, value, "
        + "expected, result, failed, found \"é\".")]
    [InlineData("{\"call\": 1, \"call\": 2}", "Line 1, column 13: expected a unique key, found "
        + "\"call\" again.")]
    [InlineData("{\"client\": \"é\", \"call\": true}",
        "Line 1, column 25: expected a whole number or an ISO time such as 2026-03-01T09:30:00.250Z, found \"true\".")]
    [InlineData("{\"client\": \"A\"}", "Line 1, column 15: expected the key \"call\".")]
    [InlineData("{\"client\": {}}", "Line 1, column 12: expected a string, a number, true, false or null.")]
    [InlineData("{\"client\": [[1]]}", "Line 1, column 13: expected a string, a number, true, false or null.")]
    [InlineData("{\"client\": \"\\ud800\"}", "Line 1, column 12: expected a valid Unicode string.")]
    [InlineData("{\"client\": 1} 2", "Line 1, column 15: expected a JSON object; ")]
    public void A_fault_in_the_form_says_where(string line, string message) => Assert.StartsWith(
        message, Assert.Throws<FormatException>(() => HistoryJson.Read(line)).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("{\"client\": \"A\"", "the closing } is missing on this line.")]
    [InlineData("{\"client\": [1", "the closing ] is missing on this line.")]
    [InlineData("{\"client\":", "a value is missing after the colon.")]
    [InlineData("{\"client\": \"A", "a string is missing its closing quotation mark.")]
    public void A_line_that_ends_too_early_says_what_it_lacks(string line, string lacking) => Assert.EndsWith(
        lacking, Assert.Throws<FormatException>(() => HistoryJson.Read(line)).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("\"return\": 3, \"do\": \"read\", \"key\": \"x\", \"result\": 1", 38,
        "a return time no earlier than the call, found \"3\"")]
    [InlineData("\"return\": 9, \"do\": \"grab\", \"key\": \"x\"", 47,
        "read, write, get, set, cas, add, append, enqueue or dequeue, found \"grab\"")]
    [InlineData("\"return\": 9, \"do\": \"read\", \"key\": \"x\"", 65, "the key \"result\"")]
    [InlineData("\"return\": 9, \"do\": \"write\", \"key\": \"x\"", 66, "the key \"value\"")]
    [InlineData("\"return\": 9, \"do\": \"read\", \"key\": \"x\", \"value\": 1", 76,
        "no value, since read takes none, found \"1\"")]
    [InlineData("\"do\": \"read\", \"key\": \"x\", \"result\": 1", 64,
        "no result, since there is no return time, found \"1\"")]
    [InlineData("\"do\": \"read\", \"key\": \"x\", \"failed\": true", 68, "the key \"return\"")]
    [InlineData("\"return\": 9, \"do\": \"read\", \"key\": \"x\", \"failed\": 1", 77, "true or false, found \"1\"")]
    public void A_fault_in_an_operation_says_where(string rest, int column, string expected)
    {
        var text = $"\n{{\"client\": \"A\", \"call\": 5, {rest}}}\n";

        Assert.Equal(
            $"Line 2, column {column}: expected {expected}.",
            Assert.Throws<FormatException>(() => HistoryJson.Read(text)).Message);
    }

    private static ImmutableArray<Operation<Request, string>> Drawn(Xoshiro256 random) =>
    [
        .. Enumerable.Range(0, random.Below(6)).Select(_ =>
        {
            var (client, call, verb) = (Word(random), (long)random.Below(100) - 50, (Verb)random.Below(7));
            var hasValue = verb is not (Verb.Read or Verb.Dequeue);
            var input = new Request(
                verb,
                Word(random),
                hasValue ? Word(random) : "",
                verb == Verb.CompareAndSet ? Word(random) : "");
            var end = call + random.Below(50);
            return random.Below(3) switch
            {
                0 => Operation.Unknown<Request, string>(client, call, input),
                1 => Operation.Failed<Request, string>(client, call, end, input),
                _ => Operation.Returned(client, call, end, input, Word(random)),
            };
        }),
    ];

    /// <summary>Generates strings that need JSON escaping: quotes, line breaks, and non-ASCII letters.</summary>
    private static string Word(Xoshiro256 random)
    {
        const string Letters = "ab1\"\\\r\n {}é→\u0085\u2028";
        var length = 1 + random.Below(3);
        return string.Concat(Enumerable.Range(0, length).Select(_ => Letters[random.Below(Letters.Length)]));
    }
}

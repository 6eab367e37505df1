using FsCheck;
using FsCheck.Fluent;
using Interview.Simulation.Histories;

namespace Interview.Simulation.Tests.Histories;

/// <summary>Generates short histories of three clients that may or may not be consistent.</summary>
internal static class SmallHistories
{
    public static readonly Gen<Operation<Request, string>[]> OfRegisters = Of(
        Gen.Elements("read x", "read x", "read y", "write x 1", "write x 2", "write y 1", "cas x 1 2"),
        request => request.StartsWith("cas", StringComparison.Ordinal) ? ["yes", "no"] : ["0", "1", "2"]);

    public static readonly Gen<Operation<Request, string>[]> OfQueues = Of(
        Gen.Elements("enqueue q 1", "enqueue q 2", "dequeue q", "dequeue q"), _ => ["1", "2", "empty"]);

    public static readonly Gen<Operation<Request, string>[]> OfCounters = Of(
        Gen.Elements("add c 1", "add c 2", "read c", "read c"), _ => ["0", "1", "2", "3"]);

    private static Gen<Operation<Request, string>[]> Of(Gen<string> requests, Func<string, string[]> answers) =>
        from count in Gen.Choose(1, 6)
        from lines in (
            from client in Gen.Elements("A", "B", "C")
            from call in Gen.Choose(0, 12)
            from length in Gen.Choose(0, 8)
            from request in requests
            from answer in Gen.Elements(answers(request))
            from end in Gen.Frequency(
                (12, Gen.Constant("returned")), (2, Gen.Constant("open")), (1, Gen.Constant("failed")))
            select Line(client, call, length, request, answer, end)).ArrayOf(count)
        select HistoryText.Read(string.Join('\n', lines)).ToArray();

    private static string Line(string client, int call, int length, string request, string answer, string end) =>
        end switch
        {
            "open" => $"{client} {call}.. {request}",
            "failed" => $"{client} {call}..{call + length} {request} failed",
            _ when request.StartsWith("read", StringComparison.Ordinal)
                || request.StartsWith("cas", StringComparison.Ordinal)
                || request.StartsWith("dequeue", StringComparison.Ordinal) =>
                $"{client} {call}..{call + length} {request} -> {answer}",
            _ => $"{client} {call}..{call + length} {request}",
        };
}

using Interview.Simulation.Programs;

namespace Interview.Simulation.Tests.Programs;

/// <summary>Fine points of real databases. The conformance tests replay these same orders.</summary>
internal static class ServerBehaviors
{
    private const string MySql = "begin mysql-repeatable-read;";
    private const string Serializable = "begin serializable;";
    private const string Refused = "is rejected with error 40001 and rolled back.";

    public static readonly Dictionary<string, ServerBehavior> All = new(StringComparer.Ordinal)
    {
        ["MySQL takes its snapshot at the first plain read"] = new(
            [$"{MySql} write x = 1\nread y -> v\ncommit", "write y = 2"], "ABA", "A reads y = 2."),
        ["MySQL keeps the snapshot's row after an update that changes nothing"] = new(
            [$"{MySql} read x -> v\nwrite x = 2\nread x -> v\ncommit", "write x = 2"], "ABAA", "A reads x = 0."),
        ["MySQL waits before it checks a guard, even in autocommit"] = new(
            [$"{MySql} write x = 1\ncommit", "update x = 5 when x = 1"], "AB", "B has to wait for A."),
        ["A changed row fails a snapshot without a wait for its lock"] = new(
            ["begin snapshot; read x -> v\nwrite x = 3\ncommit", "write x = 1; begin snapshot; write x = 2\ncommit"],
            "ABA",
            $"A {Refused}"),
        ["A compare-and-set that loses on a locked row retries"] = new(
            ["read x -> v\ncompare-and-set x from v to 9 or retry", "write x = 1; begin snapshot; write x = 2\ncommit"],
            "ABA",
            "A finds x = 1, not what it read, and goes back to read again."),
        ["A read-only transaction with an early snapshot aborts no one"] = new(
            [
                $"{Serializable} read x -> v\nwrite y = 1\ncommit",
                $"{Serializable} read y -> v\ncommit",
                $"{Serializable} write x = 1; commit",
            ],
            "ABCBAA",
            "A commits."),
        ["A doomed transaction fails even after its reader rolls back"] = new(
            [
                $"{Serializable} read x -> v; write y = 1\ncommit",
                $"{Serializable} read y -> v\ncrash",
                $"{Serializable} write x = 1; commit",
            ],
            "ABCBA",
            $"A {Refused}"),
        ["An update's own read can doom a writer"] = new(
            [
                $"{Serializable} read x -> v; write y = 1\ncommit",
                $"{Serializable} update y = 5 when y = 9\ncommit",
                $"{Serializable} write x = 1; commit",
            ],
            "ACBA",
            $"A {Refused}"),
        ["Reading three rows locks their whole page"] = new(
            [
                $"{Serializable} read x -> v; read y -> v; read z -> v\nwrite x = 1\ncommit",
                $"{Serializable} read x -> v; write w = 1; commit",
            ],
            "ABA",
            $"A {Refused}"),
        ["A read conflicts only with the writer of the row's next version"] = new(
            [
                $"{Serializable} read x -> v\nwrite y = 1\ncommit",
                $"write x = 1; {Serializable} read y -> v; write x = 2; commit",
            ],
            "ABAA",
            "A commits."),
    };
}

/// <summary>Threads A, B, and so on, the order of their first steps, and what the last of those steps does.</summary>
internal sealed record ServerBehavior(string[] Threads, string Order, string Expected)
{
    public ConcurrentProgram Program => ProgramText.Parse(
        "shared w = 0\nshared x = 0\nshared y = 0\nshared z = 0"
        + string.Concat(Threads.Select((steps, thread) => $"\nthread {"ABC"[thread]}\n{steps}")));
}

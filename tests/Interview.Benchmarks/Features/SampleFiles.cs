namespace Interview.Benchmarks.Features;

/// <summary>Texts of any size, as users paste or upload them.</summary>
internal static class SampleFiles
{
    public static string WriteQuestions(int count) => string.Concat(Enumerable.Range(1, count).Select(number => $"""
        {number}. Service {number} loses one of {number + 2} replicas during a write. What does a later read return?
        A) The value that {number + 1} replicas acknowledged
        B) Nothing, for {number} seconds
        C) An error about shard {number}
        Answer: A


        """));

    /// <summary>Writes a linearizable history, in which each read overlaps the next write.</summary>
    public static string WriteHistory(int operations) => string.Concat(Enumerable.Range(1, operations / 2).Select(
        value => $"A {value * 20}..{(value * 20) + 10} write x {value}\n"
            + $"B {(value * 20) + 12}..{(value * 20) + 25} read x -> {value}\n"));

    public static string WriteInvitees(int count) =>
        string.Join(
            '\n', Enumerable.Range(1, count).Select(number => $"Invitee {number}, invitee-{number}@example.org"));
}

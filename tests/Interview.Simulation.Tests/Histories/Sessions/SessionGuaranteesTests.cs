using Interview.Simulation.Histories;
using Interview.Simulation.Histories.Sessions;

namespace Interview.Simulation.Tests.Histories.Sessions;

public sealed class SessionGuaranteesTests
{
    /// <summary>The store applied the writes of x and y in this order: x 1, y 5, x 2, y 6.</summary>
    private static readonly Request[] Order =
        [Request.Write("x", "1"), Request.Write("y", "5"), Request.Write("x", "2"), Request.Write("y", "6")];

    [Theory]
    [InlineData(
        "A 0..1 write x 2; A 2..3 read x -> 1", SessionGuarantee.ReadYourWrites,
        "A made write 3 of x and then read x as of write 1: its own write is missing.")]
    [InlineData(
        "A 0..1 read x -> 1; A 2..3 read x -> 0", SessionGuarantee.MonotonicReads,
        "A read x as of write 1 and then x before any write: it went back in time.")]
    [InlineData(
        "A 0..1 write x 2; A 2..3 write y 5", SessionGuarantee.MonotonicWrites,
        "A wrote x and then y, but the store has them as write 3 and write 2: the later one came first.")]
    [InlineData(
        "B 0..1 write y 6; A 2..3 read y -> 6; A 4..5 write x 2", SessionGuarantee.WritesFollowReads,
        "A read y as of write 4 and then wrote x, but its write is number 3: it comes before what it followed.")]
    public void Each_guarantee_is_broken_alone_and_the_pair_is_told(
        string history, SessionGuarantee broken, string sentence)
    {
        var verdicts = SessionGuarantees.CheckAll(ReadSession(history));

        var verdict = Assert.Single(verdicts, verdict => !verdict.Holds);
        Assert.Equal(broken, verdict.Guarantee);
        Assert.Equal(sentence, Assert.Single(verdict.Breaches).Sentence);
    }

    [Theory]
    [InlineData("A 0..1 write x 1; A 2..3 read x -> 1; A 4..5 read y -> 0; A 6..7 write y 5; A 8..9 read x -> 2")]
    [InlineData("A 0..1 write x 2; B 2..3 read x -> 1; B 4..5 read y -> 0")] // other sessions may be behind
    [InlineData("A 0..1 read x -> 2; A 2..3 read y -> 0")] // another key may be behind
    [InlineData("A 0..1 write x 1; A 2.. read x; A 4..5 read x failed")]
    public void What_no_guarantee_speaks_of_breaks_none(string history) => Assert.All(
        SessionGuarantees.CheckAll(ReadSession(history)),
        verdict => Assert.True(verdict.Holds));

    [Fact]
    public void Each_operation_that_is_behind_is_one_breach_against_the_furthest_ahead()
    {
        long[] seen = [10, 6, 12, 8, 9, 12];

        var verdict = SessionGuarantees.Check(
            SessionGuarantee.MonotonicReads, [.. seen.Select(position => SessionOperation.Read("A", "x", position))]);

        Assert.Equal([(0, 1), (2, 3), (2, 4)], verdict.Breaches.Select(breach => (breach.Earlier, breach.Later)));
    }

    /// <summary>Reads the completed operations of a history, with each write's position in the store's order.</summary>
    private static SessionOperation[] ReadSession(string history) =>
    [
        .. from operation in HistoryText.Read(history)
           where operation.End == OperationEnd.Returned
           let key = operation.Input.Key
           select operation.Input.Verb == Verb.Read
               ? SessionOperation.Read(operation.Client, key, GetPosition(Request.Write(key, operation.Result!)))
               : SessionOperation.Write(operation.Client, key, GetPosition(operation.Input)),
    ];

    private static int GetPosition(Request write) => Array.IndexOf(Order, write) + 1;
}

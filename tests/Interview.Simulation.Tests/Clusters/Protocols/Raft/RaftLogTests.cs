using FsCheck;
using FsCheck.Fluent;
using Interview.Simulation.Clusters.Protocols.Raft;

namespace Interview.Simulation.Tests.Clusters.Protocols.Raft;

public sealed class RaftLogTests
{
    [Fact]
    public void An_empty_log_ends_at_index_0_in_term_0()
    {
        Assert.Equal((0, 0, 0), (RaftLog.Empty.LastIndex, RaftLog.Empty.LastTerm, RaftLog.Empty.TermAt(0)));
        Assert.Empty(RaftLog.Empty.Entries);
    }

    [Theory]
    [InlineData("1 1 2", 0, 0, "", "1 1 2")]
    [InlineData("1 1 2", 3, 2, "3", "1 1 2 3")]
    [InlineData("1 1 2", 2, 1, "3", "1 1 3")]
    [InlineData("1 1 2", 2, 1, "2", "1 1 2")]
    [InlineData("1 1 2 2", 1, 1, "1", "1 1 2 2")]
    [InlineData("1 1 2 2", 1, 1, "1 2", "1 1 2 2")]
    [InlineData("1 1 2 2", 1, 1, "1 3 3", "1 1 3 3")]
    [InlineData("1 1 2", 4, 2, "3", "refused")]
    [InlineData("1 1 2", 3, 3, "3", "refused")]
    [InlineData("1 1 2", 2, 2, "3", "refused")]
    [InlineData("", 0, 0, "1 1", "1 1")]
    [InlineData("", 1, 1, "1", "refused")]
    public void Entries_are_taken_over_where_the_entry_before_them_agrees(
        string log, int previousIndex, int previousTerm, string entries, string result) =>
        Assert.Equal(
            result,
            RaftRulesTests.Log(log)
                .TakeOver(previousIndex, previousTerm, RaftRulesTests.Log(entries).Entries)?.ToString() ?? "refused");

    [Fact]
    public void A_log_behaves_as_a_list_of_its_entries() =>
        Prop.ForAll(
            Gen.Choose(1, 4).ListOf().Select(terms => terms.Order().ToArray()).ToArbitrary(),
            Gen.Choose(0, 12).ToArbitrary(),
            (terms, position) =>
            {
                var index = Math.Min(position, terms.Length);
                var log = RaftLog.OfTerms(terms);
                return log.LastIndex == terms.Length
                    && log.LastTerm == terms.LastOrDefault()
                    && log.TermAt(index) == (index == 0 ? 0 : terms[index - 1])
                    && log.UpTo(index).Equals(RaftLog.OfTerms(terms[..index]))
                    && log.After(index).Select(entry => entry.Term).SequenceEqual(terms[index..])
                    && log.Equals(RaftLog.OfTerms(terms))
                    && !log.Equals(log.Append(new RaftEntry(5, RaftCommand.NoOp)));
            }).QuickCheckThrowOnFailure();

    [Fact]
    public void Logs_with_other_commands_differ()
    {
        var log = RaftLog.Empty.Append(new RaftEntry(1, new RaftCommand(RaftCommandKind.Write, 1, 3, 1)));
        var other = RaftLog.Empty.Append(new RaftEntry(1, new RaftCommand(RaftCommandKind.Write, 2, 3, 1)));

        Assert.False(log.Equals(other));
        Assert.NotEqual(log, RaftLog.OfTerms(1));
    }

    [Fact]
    public void What_no_log_can_hold_is_refused_with_the_range()
    {
        var log = RaftLog.OfTerms(1, 3);

        Assert.Contains(
            "at least 3", Refused(() => log.Append(new RaftEntry(2, RaftCommand.NoOp))), StringComparison.Ordinal);
        Assert.Contains("at least 1", Refused(() => RaftLog.OfTerms(0)), StringComparison.Ordinal);
        Assert.Contains("from 0 to 2", Refused(() => log.TermAt(3)), StringComparison.Ordinal);
        Assert.Contains("from 1 to 2", Refused(() => log[0]), StringComparison.Ordinal);
    }

    private static string Refused(Func<object?> act) => Assert.Throws<ArgumentOutOfRangeException>(act).Message;
}

using Interview.Simulation.Histories;
using Interview.Simulation.Histories.Transactions;

namespace Interview.Simulation.Tests.Histories.Transactions;

public sealed class TransactionTextTests
{
    [Fact]
    public void Slashes_part_transactions_and_each_item_is_a_step()
    {
        var transactions = TransactionText.Read("ax1 ry12 / !rx / ?ay2");

        Assert.Equal(["T1", "T2", "T3"], transactions.Select(transaction => transaction.Name));
        Assert.Equal(
            [OperationEnd.Returned, OperationEnd.Failed, OperationEnd.Unknown],
            transactions.Select(transaction => transaction.End));
        Assert.Equal([new AppendStep("x", 1), new ReadStep("y", [1, 2])], transactions[0].Steps);
        Assert.Equal([new ReadStep("x", [])], transactions[1].Steps);
    }

    [Theory]
    [InlineData("", "Character 1: expected a or r, found the end.")]
    [InlineData("ax1 /", "Character 6: expected a or r, found the end.")]
    [InlineData("ax1 bx1", "Character 5: expected a or r, found \"b\".")]
    [InlineData("a1", "Character 2: expected a one-letter list name, found \"1\".")]
    [InlineData("ax", "Character 3: expected one digit, found the end.")]
    [InlineData("ax12", "Character 3: expected one digit, found \"1\".")]
    [InlineData("ax1 / ax1",
        "Character 7: expected a value that is not yet in list x, since each is appended once, found \"a\".")]
    public void A_fault_says_at_which_character(string text, string message) =>
        Assert.Equal(message, Assert.Throws<FormatException>(() => TransactionText.Read(text)).Message);

    [Fact]
    public void Appending_a_value_twice_is_refused() => Assert.Throws<ArgumentException>(() => Consistency.ListAppend(
    [
        new Transaction("T1", OperationEnd.Returned, [new AppendStep("x", 1)]),
        new Transaction("T2", OperationEnd.Returned, [new AppendStep("x", 1)]),
    ]));
}

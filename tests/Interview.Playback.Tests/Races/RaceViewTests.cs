using System.Xml.Linq;
using Interview.Playback.Playground.Programs;
using Interview.Playback.Races;
using Interview.Simulation.Races;

namespace Interview.Playback.Tests.Races;

public sealed class RaceViewTests
{
    private static readonly string Wallet = GetExample("wallet");

    [Fact]
    public void A_card_shows_the_statement_with_the_value_that_its_client_computed()
    {
        var board = Open(Wallet, "ABAABB").Board;

        Assert.Equal("UPDATE wallets SET balance = 120 WHERE id = 1;", board.Cards[4].Commands.Single().Text);
        Assert.Equal(["100", "100", "100", "110", "110", "120"], board.Cards.Select(card => card.Values[0].Text));
        Assert.Equal([null, null, "110", null, "120", null], board.Cards.Select(card => card.Values[0].Uncommitted));
        Assert.Equal("Bob's 100 is now stale", board.Notes.Single().Text);
        Assert.Equal(board.Cards[3].LastRow, board.Notes.Single().Row);
    }

    [Fact]
    public void A_blocked_card_stretches_past_the_commit_and_then_prints_the_error()
    {
        var text = Wallet.Replace("BEGIN", "BEGIN ISOLATION LEVEL REPEATABLE READ", StringComparison.Ordinal);
        var board = Open(text, "ABABAB").Board;
        var blocked = board.Cards[3];

        Assert.Equal(0, blocked.WaitsFor);
        Assert.InRange(board.Cards[4].FirstRow, blocked.FirstRow + 1, blocked.LastRow!.Value - 1);
        Assert.Equal("ERROR:  could not serialize access due to concurrent update", blocked.Result);
        Assert.Equal([(0, board.Cards[2].LastRow!.Value, board.Cards[4].LastRow!.Value)], board.ListLocks(0));
    }

    [Theory]
    [InlineData("ABABBA", "ABABAB")] // B can't commit while its UPDATE waits.
    [InlineData("bbb", "BBBAAA")]
    [InlineData("AAAAAAAD<B>", "AAABBB")]
    [InlineData("AAABBB-99", "AAABBB-6")]
    [InlineData("-0", "-1")]
    [InlineData("xyz-", "")]
    public void A_selection_becomes_the_closest_possible_one(string selection, string expected) =>
        Assert.Equal(expected, Open(Wallet, selection).Selection.ToString());

    [Fact]
    public void A_moved_card_takes_its_neighbors_along()
    {
        var moves = Open(Wallet, "AAABBB").Moves;

        Assert.Null(moves[0].Earlier);
        Assert.Equal("BAAABB", moves[0].Later?.ToString());
        Assert.Equal("AABABB", moves[3].Earlier?.ToString());
    }

    [Theory]
    [InlineData("wallet"), InlineData("redis-lock"), InlineData("deadlock"), InlineData("mutex"), InlineData("cache")]
    public void Moves_reach_every_order(string example)
    {
        var first = Open(GetExample(example), "A");
        List<RaceSelection> reached = [first.Selection];
        for (var i = 0; i < reached.Count; i++)
        {
            var moves = new RaceView(first.Race, reached[i]).Moves
                .SelectMany(move => new[] { move.Earlier, move.Later });
            reached = [.. reached.Union(moves.OfType<RaceSelection>())];
        }

        Assert.Equal(first.Race.Total, reached.Count);
    }

    [Fact]
    public void A_lucky_order_does_not_make_the_design_green()
    {
        var view = Open(Wallet, "AAABBB");
        var result = view.Summary.Summarize();

        Assert.Equal(Narrators.DesignOutcome.Lucky, result.Outcome);
        Assert.Equal("This order happened to work.", result.Sentence);
        Assert.Equal("12 of 14 possible orders still fail.", result.Formula);
    }

    [Fact]
    public void Too_many_orders_are_grouped_by_their_result()
    {
        var threads = "ABC".Select(name => $"thread {name}\nread x -> v\nwrite x = v + 1\n");
        var view = Open($"shared x = 0\npromise x = 3\n{string.Concat(threads)}", "");

        // There are 6! / 2³ orders, and only the 3! serial ones work.
        Assert.Equal(90, view.Tiles.Sum(tile => (int)tile.Count));
        Assert.Equal(6, view.Race.Count(RaceOutcome.Works));
        Assert.Equal([1, 2, 3], view.Tiles.Select(tile => view.Race.Run(tile.Example).Last.Values[0]).Order());
    }

    [Fact]
    public void A_Redis_lock_belongs_to_its_holder_until_it_expires_or_is_deleted()
    {
        var board = Open(GetExample("redis-lock"), "AABAC").Board;

        Assert.Equal([0, null, 1, null, 2], board.Cards.Select(card => card.Values[0].Holder));
        Assert.Equal("Meanwhile, lock expires", board.Cards[1].Result);
        Assert.Equal("B no longer has the key", board.Notes.Single().Text);
    }

    [Fact]
    public void Labels_stay_text()
    {
        const string Label = "<u>a</u> & [b|c] {d}";
        var program =
            $"shared x = 0\npromise x = 1\nfailure \"{Label}\"\nthread A \"{Label}\"\nread x -> v \"{Label}\"";

        var frame = ProgramWidget.CreateFrame($"{program}\nthread B\nskip", "")!;

        Assert.Equal(Label, frame.Sentence.Single().Text);
        Assert.All([frame.Race!.Board, frame.Race.Tiles, frame.Race.Script], html =>
        {
            var root = XElement.Parse($"<div>{html}</div>");
            Assert.Empty(root.Descendants("u"));
            Assert.Contains(Label, root.Value, StringComparison.Ordinal);
        });
    }

    [Fact]
    public void Only_a_program_that_the_tests_replay_is_called_confirmed()
    {
        var edited = Wallet.Replace(":balance + 20", ":balance + 21", StringComparison.Ordinal);

        Assert.StartsWith(
            "Confirmed on PostgreSQL", RaceMarkup.Create(Open(Wallet, "")).Confirmation, StringComparison.Ordinal);
        Assert.Empty(RaceMarkup.Create(Open(edited, "")).Confirmation);
    }

    private static string GetExample(string name) => ProgramExamples.All.Single(example => example.Name == name).Text;

    private static RaceView Open(string program, string selection) =>
        new(RaceCache.GetOrExplore(program)!, RaceSelection.Parse(selection));
}

using Interview.Mocks.Designs;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Tests.Designs;

public sealed class DrawingFieldsTests
{
    private readonly SampleBoard _board = new("ride-matching", "Driver > API > Postgres");

    [Fact]
    public void A_correction_changes_the_outcome_but_not_the_design()
    {
        var hash = _board.Run().DesignHash;

        var run = _board.Correct("Postgres", BoxKind.Database).Run();

        Assert.Equal((DrawingOutcome.Fits, hash), (run.Outcome, run.DesignHash));
    }

    [Fact]
    public void Renaming_a_box_ends_its_corrections()
    {
        _board.Correct("Postgres", BoxKind.Database).ChooseHome("ride", "Postgres");

        _board.Chains = "Driver > API > MySQL";

        Assert.Equal(DrawingOutcome.Fails, _board.Run().Outcome);
    }

    [Theory]
    [InlineData("kind.b3", DrawingFields.AsRead)]
    [InlineData("kind.b3", "Cache")]
    [InlineData("kind.b3", "=b2")]
    [InlineData("home.report", "b2")]
    [InlineData("shards.b3", "100")]
    public void Untouched_controls_and_old_confirmations_correct_nothing(string name, string value)
    {
        var run = _board.Post(name, value).Run();

        Assert.Equal(DrawingOutcome.Fails, run.Outcome);
    }

    [Theory]
    [InlineData("Postgres", true)]
    [InlineData("Tile38", false)]
    public void Choosing_a_home_settles_a_doubt(string home, bool fails)
    {
        _board.Chains += "; API > Tile38";
        Assert.Equal("Where is a driver's latest position kept?", _board.Run().Headline);

        _board.ChooseHome("report", home);

        Assert.Equal(fails ? DrawingOutcome.Fails : DrawingOutcome.Fits, _board.Run().Outcome);
    }

    [Fact]
    public void Only_a_new_answer_moves_a_counter_off_the_link()
    {
        var board = new SampleBoard("url-shortener", "User > API > MySQL; API > Redis", "counter");

        var run = board.ChooseHome("count", "Redis").Run();

        Assert.Equal(DrawingOutcome.Fails, run.Outcome);
        Assert.NotEqual(run.DesignHash, board.Post(DrawingFields.Answer, "event").Run().DesignHash);
    }

    [Theory]
    [InlineData("")]
    [InlineData("null")]
    [InlineData("[1")]
    [InlineData("""{"run":7,"run":[]}""")]
    public void A_malformed_board_is_empty(string drawing)
    {
        var run = _board.Run(DrawingFields.Apply(drawing, [new("run.", "x"), new("act", "correct")]));

        Assert.Equal((true, DrawingOutcome.Unread), (run.IsEmpty, run.Outcome));
    }
}

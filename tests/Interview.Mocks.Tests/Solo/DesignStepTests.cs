using Interview.Mocks.Designs;
using Interview.Mocks.Prompts;
using Interview.Mocks.Solo;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Tests.Solo;

/// <summary>One Postgres server can't take every driver's position, but a sharded database can.</summary>
public sealed class DesignStepTests
{
    private readonly PlayedSolo _played = new PlayedSolo("ride-matching", SoloMode.Assistant).SkipTo("design-1");

    private FirstTryResult Result => Assert.Single(new SoloScore([_played.Current]).Results);

    [Fact]
    public void Correcting_how_a_box_is_read_is_free()
    {
        Run("Driver → API, API → Postgres");
        Assert.Equal(FirstTryResult.Missed, Result);
        var box = new DesignBox("Postgres", "Postgres", BoxKind.Database);
        var field = DrawingFields.Prefix + DrawingFields.GetKindField(box);
        var correct = _played.CreateCommand(StepAction.Correct);

        _played.Send(correct with { DrawingFields = [new(field, DrawingFields.FormatKind(box))] });

        Assert.Equal(FirstTryResult.Right, Result);
    }

    [Fact]
    public void A_changed_design_is_a_second_try_and_an_assistant_hears_of_both()
    {
        Run("Driver → API, API → Postgres");
        _played.Press(StepAction.Edit);

        Run("Driver → API, API → Cassandra");

        Assert.Equal(FirstTryResult.Missed, Result);
        Assert.Matches("- It failed. Postgres .*\n- No fault found", AssistantUpdate.Write(_played.Solo));
    }

    [Fact]
    public void An_unread_drawing_is_no_miss_and_leaves_the_first_try()
    {
        Run("Purple walrus → teapot");
        Assert.Equal(FirstTryResult.Unread, Result);
        _played.Press(StepAction.Edit);

        Run("Driver → API, API → Cassandra");

        Assert.Equal(FirstTryResult.Right, Result);
    }

    [Fact]
    public void An_empty_board_or_an_unanswered_question_is_not_run()
    {
        var played = new PlayedSolo().SkipTo("design-1");
        Assert.Equal(StepRefusal.EmptyBoard, played.Send(played.CreateCommand()));

        played.Stored.Draw("Browser → API, API → Postgres");

        Assert.Equal(StepRefusal.NoChoice, played.Send(played.CreateCommand()));
        Assert.Empty(played.Current.Events);
    }

    [Theory]
    [InlineData("API → Redis, API → MySQL", "Redis")]
    [InlineData("API → Redis, API → Memcached", null)]
    [InlineData("API → Kafka", null)]
    public void A_drill_about_the_cache_marks_a_box_only_if_one_stands_out(string drawing, string? box)
    {
        var played = new PlayedRound();
        played.Draw(drawing);

        Assert.Equal(box, DrillLocation.FindBox(played.Round, drill: 2)?.Name);
    }

    private void Run(string drawing)
    {
        _played.Stored.Draw(drawing);
        _played.Press(StepAction.Answer);
    }
}

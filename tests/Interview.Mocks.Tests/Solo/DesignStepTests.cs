using Interview.Mocks.Designs;
using Interview.Mocks.Prompts;
using Interview.Mocks.Solo;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Tests.Solo;

/// <summary>One Postgres server can't take every driver's position, but a sharded database can.</summary>
public sealed class DesignStepTests
{
    private readonly PlayedSolo _played = new PlayedSolo("ride-matching", SoloMode.Assistant).SkipTo("design-1");

    private ReportRow Row => ReportRow.ListChecked(_played.Solo).Single(row => row.Opens?.Kind == StepKind.Design);

    [Theory]
    [InlineData("Driver → API, API → Postgres", "Load run: it broke.")]
    [InlineData("Driver → API, API → Cassandra", "Load run: we couldn't break it, which isn't a pass.")]
    [InlineData("Purple walrus → teapot", "Load run: we couldn't read the drawing.")]
    public void A_run_is_reported_and_earns_no_point(string drawing, string name)
    {
        Run(drawing);

        Assert.Equal(name, Row.Name);
        Assert.Empty(Row.Marks);
        Assert.Empty(new SoloScore([_played.Current]).Results);
    }

    [Fact]
    public void Correcting_how_a_box_is_read_is_no_failure()
    {
        Run("Driver → API, API → Postgres");
        var box = new DesignBox("Postgres", "Postgres", BoxKind.Database);
        var field = DrawingFields.Prefix + DrawingFields.GetKindField(box);
        var correct = _played.CreateCommand(StepAction.Correct);

        _played.Send(correct with { DrawingFields = [new(field, DrawingFields.FormatKind(box))] });

        Assert.Equal(("Load run: it broke until you corrected us.", null), (Row.Name, Row.Warning));
    }

    [Theory]
    [InlineData("Driver → API, API → Cassandra")]
    [InlineData("Driver → API, API → Postgres: sharded by city")]
    public void A_failure_stays_in_the_report_after_a_fix_and_an_assistant_hears_of_both(string fix)
    {
        Run("Driver → API, API → Postgres");
        _played.Press(StepAction.Edit);

        Run(fix);

        Assert.Equal("Postgres is one server, and can't take the load.", Row.Warning);
        Assert.Matches("- It failed. Postgres .*\n- We couldn't break it", AssistantUpdate.Write(_played.Solo));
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
        var played = new PlayedMock();
        played.Draw(drawing);

        Assert.Equal(box, DrillLocation.FindBox(played.MockState, drill: 2)?.Name);
    }

    private void Run(string drawing)
    {
        _played.Stored.Draw(drawing);
        _played.Press(StepAction.Answer);
    }
}

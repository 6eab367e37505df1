using Bunit;
using Interview.Playback.SpaceTime;
using Interview.Simulation.Traces;
using Interview.Web.Simulations.SpaceTime;

namespace Interview.Web.UnitTests.Simulations;

public sealed class SpaceTimeDiagramTests : BunitContext
{
    [Fact]
    public void Every_process_has_a_lane_with_its_name_and_role()
    {
        var diagram = Static();

        Assert.Equal(["P", "Q", "R"], diagram.FindAll(".lane-heads .name").Select(name => name.TextContent));
        Assert.Equal(
            ["client", "server", "server"], diagram.FindAll(".lane-heads .role").Select(role => role.TextContent));
        Assert.Equal(3, Shapes(diagram, ".lanes"));
    }

    [Fact]
    public void A_message_that_arrives_has_a_head_a_lost_one_a_cross_and_one_under_way_an_open_end()
    {
        var diagram = Static();

        Assert.Equal(1, Shapes(diagram, ".received"));
        Assert.Equal(1, Shapes(diagram, ".heads"));
        Assert.Equal(1, Shapes(diagram, ".lost"));
        Assert.Equal(1, Shapes(diagram, ".crosses"));
        Assert.Single(diagram.FindAll(".open-end"));
    }

    [Fact]
    public void A_long_sentence_stands_on_two_lines_and_is_read_as_one()
    {
        var trace = new TraceBuilder([new("P", "client")]);
        trace.Add(0, TraceEventKind.Local, "P waits.");
        trace.Add(0, TraceEventKind.Violation, "P has waited for longer than anybody who waits was promised to wait.");

        var sentences = Render<SpaceTimeDiagram>(it => it
            .Add(shown => shown.Trace, trace.Build())
            .Add(shown => shown.Label, "A run")).FindAll(".sentences text");

        Assert.Equal(
            ["P waits.", "Broken: P has waited for longer than anybody who waits was promised to wait."],
            sentences.Select(sentence => sentence.TextContent));
        Assert.Single(sentences[0].QuerySelectorAll("tspan"));
        Assert.Equal(["0", "12"], sentences[1].QuerySelectorAll("tspan").Select(line => line.GetAttribute("dy")));
    }

    [Fact]
    public void Each_sort_of_event_has_a_mark_of_its_own()
    {
        var diagram = Static();

        Assert.Equal(3, Shapes(diagram, ".mark.send"));
        Assert.Equal(1, Shapes(diagram, ".mark.receive"));
        Assert.Equal(1, Shapes(diagram, ".mark.crash"));
        Assert.Equal(1, Shapes(diagram, ".mark.restart"));
        Assert.Equal(1, Shapes(diagram, ".mark.violation"));
    }

    [Fact]
    public void A_process_is_down_from_its_crash_to_its_restart()
    {
        var diagram = Static();

        // R is the third lane, 112 wide each; the rows are 24 apart, the crash is the fourth and the return the sixth.
        Assert.Equal("M280 96L280 144", diagram.Find(".down").GetAttribute("d"));
    }

    [Fact]
    public void A_broken_promise_is_said_in_words()
    {
        var diagram = Static();

        Assert.Equal("Broken: P has given up.", diagram.Find(".broken").TextContent);
    }

    [Fact]
    public void Stamps_stand_beside_the_events_where_they_are_wanted()
    {
        Assert.Empty(Static().FindAll(".stamp"));

        var diagram = Static(hasStamps: true);

        // Q receives from P. The message to R is lost, and the loss isn't an event on R.
        Assert.Equal(
            ["[1,0,0]", "[1,1,0]", "[1,2,0]", "[0,0,1]", "[0,0,1]", "[0,0,2]", "[1,3,0]", "[2,0,0]"],
            diagram.FindAll(".stamp").Select(stamp => stamp.TextContent));
    }

    [Fact]
    public void A_static_diagram_is_one_picture_with_a_name()
    {
        var sheet = Static().Find("svg[role]");

        Assert.Equal("img", sheet.GetAttribute("role"));
        Assert.Equal("A small run", sheet.GetAttribute("aria-label"));
        Assert.Null(sheet.GetAttribute("tabindex"));
    }

    [Fact]
    public void What_comes_after_the_moment_shown_is_faint()
    {
        var diagram = Static(current: 2);

        // Between the third row, at 72, and the fourth.
        Assert.Equal("translate(0 84)", diagram.Find(".ahead").GetAttribute("transform"));
    }

    [Fact]
    public void A_step_through_the_run_does_not_draw_again_what_stays()
    {
        var diagram = Static(current: 2);
        var background = diagram.FindComponent<SpaceTimeBackground>();
        var before = background.RenderCount;

        diagram.Render(it => it.Add(item => item.Current, 3));

        Assert.Equal("translate(0 108)", diagram.Find(".ahead").GetAttribute("transform"));
        Assert.Equal(before, background.RenderCount);
    }

    [Fact]
    public void A_message_that_is_sent_later_is_not_under_way_yet()
    {
        Assert.Single(Static(current: SmallTrace.InFlight).FindAll(".open-end"));
        Assert.Empty(Static(current: SmallTrace.InFlight - 1).FindAll(".open-end"));
    }

    [Fact]
    public void Before_the_first_event_all_is_faint() =>
        Assert.Equal("translate(0 12)", Static(current: -1).Find(".ahead").GetAttribute("transform"));

    [Fact]
    public void A_long_word_over_a_lane_moves_the_lanes_apart()
    {
        var lanes = Enumerable.Range(1, 7).Select(number => new Lane($"P{number}", "collaborator"));
        var trace = new TraceBuilder([.. lanes]);
        trace.Add(0, TraceEventKind.Local, "It starts.");

        var scale = SpaceTimeScale.CreateOptions(trace.Build(), labelWidth: 1);

        // Twelve letters of about 7 pixels exceed the 64 pixels that each of seven lanes normally gets.
        Assert.InRange(scale.LaneDistance, 84, 160);
    }

    [Fact]
    public void A_broken_promise_has_the_room_that_bold_letters_need()
    {
        Assert.True(WidthOf(TraceEventKind.Violation, "P has given up.")
            > WidthOf(TraceEventKind.Local, "Broken: P has given up."));
    }

    [Fact]
    public void The_legend_explains_what_stands_in_the_diagram_and_nothing_else()
    {
        var legend = Render<DiagramLegend>(it => it.Add(legend => legend.Trace, SmallTrace.Of()));

        Assert.Equal(
            [
                "sends a message", "gets a message", "crashes", "breaks an invariant", "restarts after a crash",
                "a message that arrives", "a message that is lost", "down until it restarts",
                "a message in flight",
            ],
            legend.FindAll("li").Select(mark => mark.TextContent.Trim()));
    }

    [Fact]
    public void Sixty_events_are_drawn_in_25_kilobytes()
    {
        var trace = new TraceBuilder([.. Enumerable.Range(1, 6).Select(number => new Lane($"S{number}", "server"))]);
        for (var i = 0; i < 30; i++)
        {
            var sent = trace.Add(i % 6, TraceEventKind.Send, "One server sends a heartbeat of term 4 to another.");
            trace.Receive((i + 1) % 6, sent, "The other one gets a heartbeat of term 4 from it.");
        }

        var diagram = Render<SpaceTimeDiagram>(it => it.Add(item => item.Trace, trace.Build())
            .Add(item => item.Label, "Sixty events"));

        Assert.InRange(diagram.Markup.Length, 1, 25_000);
    }

    private static double WidthOf(TraceEventKind kind, string text)
    {
        var trace = new TraceBuilder([new("P", "client")]);
        trace.Add(0, kind, text);
        return new SentenceColumn(trace.Build(), new(HasStamps: false, HasSentences: true)).Width;
    }

    private static int Shapes(IRenderedComponent<SpaceTimeDiagram> diagram, string path) =>
        diagram.Find(path).GetAttribute("d")!.Count(letter => letter == 'M');

    private IRenderedComponent<SpaceTimeDiagram> Static(bool hasStamps = false, int? current = null) =>
        Render<SpaceTimeDiagram>(it => it.Add(item => item.Trace, SmallTrace.Of())
            .Add(item => item.Label, "A small run")
            .Add(item => item.Current, current)
            .Add(item => item.HasStamps, hasStamps));
}

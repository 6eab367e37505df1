using Bunit;
using Interview.Web.Features.Scenarios;
using Interview.Web.Features.Scenarios.Compare;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Tests.Scenarios;

public sealed class SideBySideTests : BunitContext
{
    private readonly List<ScenarioState> _shown = [];

    public SideBySideTests()
    {
        SetRendererInfo(new RendererInfo("Server", isInteractive: true));
    }

    [Fact]
    public void A_parameter_is_chosen_and_its_next_value_stands_beside()
    {
        var compare = Compare("n=3&w=1&r=1&run=yes");
        Assert.Empty(compare.FindAll("figure"));

        compare.Find("select").Change("w");

        Assert.Equal(("1", "2"), (_shown[0].Beside!.From, _shown[0].Beside!.To));
    }

    [Fact]
    public void Both_runs_are_shown_with_what_differs()
    {
        var compare = Compare("n=3&w=1&r=1&run=yes&beside=r_3");

        Assert.Equal(
            ["R, read quorum: 1", "R, read quorum: 3"],
            compare.FindAll("figcaption").Select(caption => caption.TextContent));
        Assert.Equal("broken holds differs", string.Join(
            ' ', compare.FindAll("tbody tr")[0].QuerySelectorAll("td").Select(cell => cell.TextContent)));
        Assert.Contains("figures are the same", compare.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public void Both_runs_step_together()
    {
        var compare = Compare("n=3&w=1&r=1&run=yes&beside=r_3&at=2");

        Press(compare, "Back");
        Press(compare, "Forward");

        Assert.Equal([1, 3], _shown.Select(state => state.At!.Value));
        Assert.EndsWith(
            "Both stand after 2 steps.", compare.Find("[role=status]").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void The_first_difference_is_gone_to()
    {
        var compare = Compare("n=3&w=1&r=1&run=yes&beside=r_3");

        Press(compare, "To the first difference");

        Assert.Equal(RunComparison.Of(_shown[0])!.FirstDifference, _shown[0].At);
    }

    [Fact]
    public void The_other_run_is_taken_away()
    {
        var compare = Compare("n=3&w=1&r=1&run=yes&beside=r_3");

        compare.Find("select").Change("");

        Assert.Null(_shown[0].Beside);
    }

    private IRenderedComponent<SideBySide> Compare(string query) => Render<SideBySide>(it => it
        .Add(shown => shown.State, Shown.At("quorum", query))
        .Add(shown => shown.Both, RunComparison.Of(Shown.At("quorum", query)))
        .Add(shown => shown.Changed, _shown.Add));

    private static void Press(IRenderedComponent<SideBySide> compare, string button) => compare.FindAll("button")
        .Single(one => one.TextContent.Trim() == button)
        .Click();
}

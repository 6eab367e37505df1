using Bunit;
using Interview.Web.Shared.Charts;

namespace Interview.Web.UnitTests.Shared;

public sealed class ChartTests : ReadPage
{
    private static readonly Plot Scores = new(
        "Your scores", "Days ago", "Score (%)", [("7", 30), ("3", 45.5), ("0", 60)], "You're improving.");

    public ChartTests()
    {
        JSInterop.Mode = JSRuntimeMode.Loose;
    }

    [Fact]
    public void A_line_marks_its_points_on_a_scale_from_0_to_100()
    {
        var chart = Show(Scores);

        Assert.Equal(["0", "20", "40", "60", "80", "100"], GetTexts(chart, ".mud-charts-yaxis text"));
        Assert.Equal(3, chart.FindAll("circle").Count);
    }

    [Fact]
    public void A_chart_has_a_summary_and_a_table()
    {
        var chart = Show(Scores);

        Assert.Equal(Scores.Summary, chart.Find("[role=img]").GetAttribute("aria-label"));
        Assert.Equal(["Days ago", "Score (%)", "7", "30", "3", "45.5", "0", "60"], GetTexts(chart, "th, td"));
    }

    [Fact]
    public void A_long_series_draws_every_point_but_skips_labels()
    {
        var points = Enumerable.Range(1, 30).Select(number => ($"{number}", (double)number));

        var chart = Show(Scores with { Points = [.. points] });

        Assert.Equal(30, chart.FindAll("circle").Count);
        Assert.Equal(10, GetTexts(chart, ".mud-charts-xaxis text").Count(label => label.Length > 0));
    }

    private static IEnumerable<string> GetTexts(IRenderedComponent<PlotChart> chart, string selector) =>
        chart.FindAll(selector).Select(element => element.TextContent.Trim());

    private IRenderedComponent<PlotChart> Show(Plot plot) =>
        Render<PlotChart>(parameters => parameters.Add(chart => chart.Plot, plot));
}

using Bunit;
using Interview.Web.Features.Scenarios.Predicting;
using Interview.Web.Features.Scenarios.Search;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Scenarios;

public sealed class PredictionAnswerTests : BunitContext
{
    public PredictionAnswerTests()
    {
        Services.AddSingleton(TimeProvider.System).AddSingleton<SearchQueue>();
        SetRendererInfo(new RendererInfo("Server", isInteractive: true));
    }

    [Fact]
    public void A_wrong_prediction_is_told_what_would_have_to_change()
    {
        // With W = R = 1 of N = 3, 2/3 of the read sets miss the write; with W = 2 it is 1/3.
        var answer = Answer("quorum", "n=3&w=1&r=1&ask=miss&said=1%2F3");

        answer.WaitForElement("a");
        Assert.Contains(
            "With “W, write quorum: 2” instead of “1”, your answer would be correct.",
            Text(answer),
            StringComparison.Ordinal);
        var there = Shown.At("quorum", answer.Find("a").GetAttribute("href")!.Split('?', 2)[1]);
        Assert.Equal(2, there.Settings.Whole("w"));
        Assert.True(there.WasRight(there.Run));
    }

    [Fact]
    public void Where_no_settings_are_near_it_says_how_many_were_tried()
    {
        // Three settings of two values each: three others differ in one of them, three in two.
        var answer = Answer("lock-order", "ask=deadlocks&said=99");

        answer.WaitForAssertion(() => Assert.Contains(
            "No similar setup gives “99” (6 tried).", Text(answer), StringComparison.Ordinal));
    }

    [Fact]
    public void A_verdict_gives_its_reason()
    {
        var answer = Answer("quorum", "n=3&w=1&r=1&ask=miss&said=2%2F3");

        Assert.Contains("You called it", Text(answer), StringComparison.Ordinal);
        Assert.Contains("2/3", answer.Find("code").TextContent, StringComparison.Ordinal);
        Assert.Empty(answer.FindAll("a"));
    }

    [Fact]
    public void Without_a_prediction_nothing_is_judged() =>
        Assert.Empty(Answer("quorum", "run=yes").Markup.Trim());

    private IRenderedComponent<PredictionAnswer> Answer(string scenario, string query)
    {
        var state = Shown.At(scenario, query);
        return Render<PredictionAnswer>(it => it
            .Add(shown => shown.State, state)
            .Add(shown => shown.Run, state.Run));
    }

    private static string Text(IRenderedComponent<PredictionAnswer> answer) => string.Join(
        ' ',
        answer.Nodes.SelectMany(node =>
            node.TextContent.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)));
}

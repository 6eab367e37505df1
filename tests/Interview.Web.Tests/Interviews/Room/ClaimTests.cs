using AngleSharp.Dom;
using Interview.Questions;
using Interview.Questions.Claims;
using Interview.Simulation.Scenarios;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Interviews.Room;

/// <summary>What candidates claim about their design, with the examples of the bank.</summary>
[Collection(nameof(SharedApp))]
public sealed class ClaimTests(App app)
{
    private readonly HttpClient _browser = app.CreateClient();
    private readonly HttpClient _partner = app.CreateClient();
    private string? _room;

    private QuestionBank Bank => app.Services.GetRequiredService<QuestionBank>();

    [Fact]
    public async Task A_claim_that_a_run_breaks_is_answered_with_that_run()
    {
        foreach (var claim in Bank.Claims)
        {
            var answer = await Answer(claim, claim.Breaks);

            Assert.Contains(claim.Says, answer.TextContent, StringComparison.Ordinal);
            var run = answer.QuerySelector("scenario-widget[data-outcome=breaks]");
            Assert.True(run is not null, $"{claim.Id}: {answer.TextContent}");
        }
    }

    [Fact]
    public async Task A_claim_that_holds_is_granted()
    {
        foreach (var claim in Bank.Claims)
        {
            var answer = await Answer(claim, claim.Holds);

            Assert.Contains("break it", answer.TextContent, StringComparison.Ordinal);
            Assert.True(answer.QuerySelector("scenario-widget") is null, $"{claim.Id}: {answer.TextContent}");
        }
    }

    private async Task<IElement> Answer(Claim claim, Settings design)
    {
        var stated = claim.Claimed.Select(parameter => (parameter.Name, design.Text(parameter.Name)));
        _room ??= await _browser.StartWith(_partner);
        var page = await _browser.Act(_room, "claim", [("claim", claim.Id), .. stated]);
        return page.QuerySelector("#lines > li:last-child")!;
    }
}

using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Library.Questions;

/// <summary>What follows a miss: the reason, the idea's name, and a line to say.</summary>
[Collection(nameof(SharedApp))]
public sealed class AnswerEndingTests(App app)
{
    private readonly HttpClient _browser = app.CreateClient();

    [Theory]
    [InlineData("concurrency/oversell-one-update", "atomic conditional update")]
    [InlineData("concurrency/old-name-in-the-cache", "race condition")]
    [InlineData("concurrency/fencing-stale-holder", "fencing token")]
    [InlineData("concurrency/optimistic-zero-rows", "optimistic locking")]
    [InlineData("replication/cancel-unpaid-orders", "replication lag")]
    [InlineData("partitioning/login-by-email", "scatter-gather")]
    [InlineData("replication/one-stock-two-regions", "multi-leader replication")]
    [InlineData("failures/failover-across-a-broken-link", "split brain")]
    [InlineData("failures/old-leader-reads", "split brain")]
    [InlineData("consistency/edit-that-disappears", "read your writes")]
    [InlineData("ordering/unsubscribe-and-a-fast-clock", "last write wins")]
    public async Task The_name_and_a_line_follow_the_answer_outside_More(string id, string name)
    {
        Assert.Null((await _browser.Page($"/questions/{id}")).QuerySelector(".answer-idea"));

        var page = await _browser.Answer(id, ("help", "reveal"));

        Assert.StartsWith(name, page.Read(".answer-panel > .answer-idea a"), StringComparison.OrdinalIgnoreCase);
        Assert.StartsWith("Say: “", page.Read(".answer-idea p"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_try_that_can_be_repeated_gives_away_neither()
    {
        using var response =
            await _browser.Submit("/questions/replication/drill-two-down-of-five", "main form", ("answer", "0"));

        var page = await response.Page();
        Assert.StartsWith("Requirement not met: “Every read", page.Read(".finding"), StringComparison.Ordinal);
        Assert.Null(page.QuerySelector(".answer-idea, .why"));
    }

    [Theory]
    [InlineData("consensus/drill-two-copies", "kept", "S3 can become the leader without the command.")]
    [InlineData("consensus/drill-two-copies", "gone", "S2 can become the leader, and it has the command.")]
    [InlineData("consensus/who-can-follow", "2", "S5 lacks the command, and gets only its own vote.")]
    [InlineData("consensus/drill-asks-again", "holds", "S2 wins with the command in its log, so a plain retry runs it")]
    [InlineData("concurrency/predict-three-doctors", "7", null)]
    public async Task A_drills_miss_has_a_run_that_refutes_it_and_the_reason(string id, string answer, string? headline)
    {
        var page = await _browser.Answer(id, ("answer", answer));

        var reason = page.QuerySelector(".answer-reason:has(.verdict[data-state=wrong])")!;
        var run = page.QuerySelector($".answer-run[data-tabs~='{reason.GetAttribute("data-tabs")}']");
        Assert.Equal(headline, run?.Read(".widget-sentence")[..headline!.Length]);
        Assert.NotNull(reason.QuerySelector(".why"));
        Assert.DoesNotMatch(@">=|#\(|can't run", reason.TextContent);
        Assert.NotNull(page.QuerySelector(".answer-more .answer-notes .finding"));
    }

    [Fact]
    public async Task A_drill_offers_only_the_outcomes_that_its_prompt_allows()
    {
        var page = await _browser.Page("/questions/failures/a-witness-for-seven");

        Assert.Equal(
            ["side A", "side B", "every side", "nobody"],
            page.QuerySelectorAll(".choice-text").Select(option => option.TextContent));
    }
}

using System.Net;
using Interview.Data.Model;
using Interview.Data.Upgrades;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Study.Today;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Explain;

public sealed class EarlierShortMockTests(AppWithClock app) : PlanTest(app)
{
    private const string Url = "/speak/guide/replication/quorum?number=0";

    private const string Answers = """
        [{"Step":"Opening","Subject":"replication/open-quorums-for-user-settings","Text":"Two of <b>three</b>."},
         {"Step":"OpeningRating","Subject":"","Text":"I made 1 of 4 points","IsMissed":true},
         {"Step":"Prediction","Subject":"What works?","Text":"Only reads","IsMissed":true},
         {"Step":"Fix","Subject":"What works?","Text":"Add replicas","IsMissed":false}]
        """;

    [Fact]
    public async Task Its_words_and_results_are_readable_from_Progress_by_its_learner_alone()
    {
        await StoreAndUpgrade();

        var row = (await Browser.Page("/progress")).QuerySelector("a.score-row[data-kind=Explain]")!;
        var text = (await Browser.Page(row.GetAttribute("href")!)).Read("main");

        Assert.Contains("You: Two of <b>three</b>.", text, StringComparison.Ordinal);
        Assert.Contains("By your own account: I made 1 of 4 points", text, StringComparison.Ordinal);
        Assert.Contains("Your answer (a mistake): Only reads", text, StringComparison.Ordinal);
        await App.CreateClient().Page(Url, HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task Its_drill_keeps_its_score_and_no_topic_becomes_shaky()
    {
        await StoreAndUpgrade();

        var progress = await Browser.Page("/progress");

        Assert.Equal("1 of 2", progress.Read(".score-row[data-kind=Questions] .figure"));
        Assert.Equal(Url, progress.QuerySelector(".tries a[data-missed]")!.GetAttribute("href"));
        Assert.Empty(progress.QuerySelectorAll("[data-standing=Shaky]"));
    }

    private async Task StoreAndUpgrade()
    {
        var cancel = TestContext.Current.CancellationToken;
        var student = await Start(10);
        var contexts = App.Services.GetRequiredService<IDbContextFactory<InterviewDb>>();
        await using var db = await contexts.CreateDbContextAsync(cancel);
        db.ShortMocks.Add(new ShortMockRow
        {
            Id = Guid.NewGuid(),
            UserId = student.User,
            Topic = "replication/quorum",
            Number = 0,
            Answers = Answers,
            Drill = null,
            FinishedOn = App.Today,
            Version = 1,
            ChangedAt = App.Clock.GetUtcNow(),
        });
        await db.SaveChangesAsync(cancel);
        await ActivatorUtilities.CreateInstance<Step13ShortMockReports>(App.Services).Run(db, cancel);
    }
}

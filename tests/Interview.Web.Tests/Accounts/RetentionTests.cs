using Interview.Web.Site.Hosting;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Interview.Web.Tests.Accounts;

public sealed class RetentionTests
{
    [Fact]
    public async Task Expired_sign_ins_are_deleted_also_where_visitors_stay()
    {
        await using var app = new RetentionApp();
        await app.CreateClient().StartQuiz();
        await app.CreateClient().Register();
        var rounds = app.Services.GetServices<IHostedService>().OfType<VisitorRetentionService>().Single();

        app.Clock.Offset = TimeSpan.FromDays(89);
        await rounds.DeleteExpired(TestContext.Current.CancellationToken);
        var before = await app.Count("sign_ins");
        app.Clock.Offset = TimeSpan.FromDays(91);
        await rounds.DeleteExpired(TestContext.Current.CancellationToken);

        Assert.Equal((1L, 0L), (before, await app.Count("sign_ins")));
        Assert.Equal(2, await app.Count("users"));
    }

    private sealed class RetentionApp : App
    {
        protected override bool Starts(Type service) =>
            service == typeof(VisitorRetentionService) || base.Starts(service);
    }
}

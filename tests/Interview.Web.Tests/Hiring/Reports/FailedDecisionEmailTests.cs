using Bunit;
using Bunit.Rendering;
using Interview.Data.Emails;
using Interview.Data.Hiring.People.Table;
using Interview.Data.Hiring.Reports;
using Interview.Web.Hiring.People.Table;
using Interview.Web.Shared.Mud;
using Interview.Web.Tests.Hiring.Api;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring.Reports;

public sealed class FailedDecisionEmailTests(FailedDecisionEmailTests.QueueApp app)
    : IClassFixture<FailedDecisionEmailTests.QueueApp>
{
    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    [Fact]
    public async Task After_an_email_failed_its_message_can_be_copied()
    {
        var team = await HiringTeam.Create(app);
        var test = await team.Assesses("replication/overlap");
        var candidate = await team.Answers(await team.Invites(test, "Ines", "i@example.org"), "0");
        Assert.Null(await app.Decide(team.Owner, team.Id, candidate, Decision.Advance, "Good"));
        await using (var sending = OpenTable(team))
        {
            await sending.OpenDialog("Tell Ines");
            await sending.CloseDialog("Send");
        }

        var queue = app.Services.GetRequiredService<EmailQueue>();
        while (await queue.Take(Cancel) is { } due)
        {
            await queue.RecordOutcome(due, EmailState.Refused, Cancel);
        }

        await using var table = OpenTable(team);
        await table.Expect(".round-status", "The email failed");
        await table.OpenDialog("Tell Ines");
        await table.Expect(".mud-dialog-actions", "Copy message");
        await table.CloseDialog("Copy message");

        await table.Expect(".round-status", "Message copied");
    }

    private LivePage<ContainerFragment> OpenTable(HiringTeam team) => new(app, context =>
    {
        var script = context.JSInterop.SetupModule(invocation => invocation.Identifier == "import");
        script.Mode = JSRuntimeMode.Loose;
        script.Setup<bool>("copy", _ => true).SetResult(true);
        return context.Render(builder =>
        {
            builder.OpenComponent<MudProviders>(0);
            builder.CloseComponent();
            builder.OpenComponent<CandidateGrid>(1);
            builder.AddComponentParameter(2, nameof(CandidateGrid.TeamId), team.Id);
            builder.AddComponentParameter(3, nameof(CandidateGrid.User), team.Owner);
            builder.AddComponentParameter(4, nameof(CandidateGrid.Query), new CandidateQuery());
            builder.CloseComponent();
        });
    });

    /// <summary>The app with a mail server, where the test takes the emails out of the queue.</summary>
    public sealed class QueueApp : TrackerApp
    {
        protected override bool Starts(Type service) => false;
    }
}

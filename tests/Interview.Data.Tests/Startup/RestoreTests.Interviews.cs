using Interview.Data.Crash;
using Interview.Data.Emails;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Hiring;
using Interview.Data.Tests.Hiring.Messages;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Startup;

public abstract partial class RestoreTests
{
    [Fact]
    [Trait("Category", "Slow")]
    public async Task A_canceled_interview_stays_canceled_and_a_removed_interviewer_stays_off_its_panel()
    {
        var team = await TestTeam.Create(database);
        var set = await team.Publishes(new FixedPart(database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/a")).Id));
        var request = new NewLiveInterview([team.Owner, team.Curator]) { Name = "Candidate" };
        await database.Services.GetRequiredService<LiveInterviews>().Start(team.Owner, team.Id, set, request, Cancel);
        var interview = await database.Transactions.Run(db => db.LiveInterviews.SingleAsync(Cancel), Cancel);
        var backup = await BackUp();
        var controls = database.Services.GetRequiredService<LiveInterviewControls>();
        await controls.SetPanel(team.Owner, team.Id, interview.Id, [team.Owner, team.Reviewer], Cancel);
        await controls.Cancel(team.Owner, team.Id, interview.Id, Cancel);

        var result = await Restore(backup);

        interview = await database.Transactions.Run(db => db.LiveInterviews.SingleAsync(Cancel), Cancel);
        var panel = await database.Transactions.Run(db => db.PanelMembers.ToListAsync(Cancel), Cancel);
        Assert.NotNull(interview.CanceledAt);
        Assert.Equivalent(new[] { team.Owner, team.Reviewer }, panel.Select(member => member.MemberId), strict: true);
        Assert.Empty(result.Losses);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task An_interviews_queued_decision_shows_as_told_only_if_the_old_database_sent_it(bool hasOldDatabase)
    {
        var team = await TestTeam.Create(database);
        var set = await team.Publishes(new FixedPart(database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/a")).Id));
        var request = new NewLiveInterview([team.Owner]) { Name = "Ann", Email = "ann@example.org" };
        await database.Services.GetRequiredService<LiveInterviews>().Start(team.Owner, team.Id, set, request, Cancel);
        var interview = await database.Transactions.Run(async db =>
        {
            await db.LiveInterviews.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Decision, Decision.Decline));
            return await db.LiveInterviews.Select(row => row.Id).SingleAsync();
        }, Cancel);
        var letter = new DecisionMailing(Decision.Decline, "Sorry", [interview])
        {
            CanEmail = true,
        };
        await Messages.Send(team.Curator, team.Id, letter, Cancel);
        var backup = await BackUp();
        Assert.Single(await database.Delivers());
        if (!hasOldDatabase)
        {
            await LoseDatabase();
        }

        await RestoreNow(backup);

        Assert.Empty(await database.Delivers());
        var status = (await Messages.ListRecipients(team.Curator, team.Id, [interview], Cancel))![0].Status;
        Assert.Equal((hasOldDatabase, !hasOldDatabase), (status.Sent?.Email == EmailState.Sent, status.IsWaiting));
    }
}

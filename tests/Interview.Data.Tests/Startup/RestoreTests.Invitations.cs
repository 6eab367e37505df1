using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Tests.Hiring;
using Interview.Data.Tests.Hiring.Messages;
using Interview.Data.Tests.Shortcuts;

namespace Interview.Data.Tests.Startup;

public abstract partial class RestoreTests
{
    [Theory, InlineData(true), InlineData(false)]
    public async Task A_candidate_is_told_that_a_restore_took_back_their_extra_time_only_if_they_knew_of_it(
        bool wasEmailed)
    {
        var (team, _, links) = await InviteByEmail("ann", "ben");
        await Send();
        var backup = await BackUp();
        await AddMinutes(team, links[0], 15);
        if (wasEmailed)
        {
            Assert.Equal(["Change ann@example.org"], await Send());
        }

        await RestoreNow(backup);

        database.Clock.Advance(TimeSpan.FromMinutes(6));
        var changes = await database.Delivers<InvitationChange>();
        Assert.Equal(
            wasEmailed ? [("ann@example.org", -15)] : [],
            changes.Select(change => (change.To.Person.Email, change.To.Facts.Minutes - change.Before.Minutes)));
    }

    [Fact]
    public async Task A_candidate_is_told_that_a_restore_took_back_a_later_deadline()
    {
        var (team, assessment, _) = await InviteByEmail("ann");
        await Send();
        var backup = await BackUp();
        var terms = (await database.Assessments.Find(team.Owner, team.Id, assessment, Cancel))!.Terms;
        var later = terms with { ClosesAt = terms.ClosesAt.AddDays(3) };
        (await database.Assessments.UpdateTerms(team.Curator, team.Id, assessment, later, Cancel)).Succeeded();
        Assert.Equal(["Change ann@example.org"], await Send());

        await RestoreNow(backup);

        database.Clock.Advance(TimeSpan.FromMinutes(6));
        var change = Assert.Single(await database.Delivers<InvitationChange>());
        Assert.Equal((later.ClosesAt, terms.ClosesAt), (change.Before.Deadline, change.To.Facts.Deadline));
    }

    [Fact]
    public async Task A_change_that_the_backup_had_queued_and_that_was_sent_since_is_not_sent_again()
    {
        var (team, _, links) = await InviteByEmail("ann");
        await Send();
        await AddMinutes(team, links[0], 15);
        var backup = await BackUp();
        Assert.Equal(["Change ann@example.org"], await Send());

        await RestoreNow(backup);

        database.Clock.Advance(TimeSpan.FromMinutes(6));
        Assert.Empty(await Send());
    }

    private async Task AddMinutes(TestTeam team, CandidateLink link, int minutes) =>
        (await database.Candidates.UpdateInvitation(
            team.Curator, team.Id, link.Candidate, minutes, deadline: null, Cancel)).Succeeded();
}

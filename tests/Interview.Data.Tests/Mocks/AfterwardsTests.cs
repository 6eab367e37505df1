using Interview.Data.Mocks;
using Interview.Data.Tests.Accounts;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Mocks.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Mocks;

/// <summary>Tests what follows an interview: sharing the report, a second session, sign-in, and deletion.</summary>
public abstract class AfterwardsTests(Database database)
{
    private MockSessions Sessions => database.Mocks;

    [Fact]
    public async Task The_candidate_shares_the_report_and_withdraws_the_link()
    {
        var state = await Round.WithPartner(database);
        Assert.IsType<Refusal.NotFound>(
            (await database.MockShareLinks.Share(state.Interviewer, state.Id, Learner.Cancel)).Refusal);
        var key = (await database.MockShareLinks.Share(state.Candidate, state.Id, Learner.Cancel)).Succeeded();

        Assert.Null(await database.MockShareLinks.FindShared(key, Learner.Cancel));
        await state.Clock(MockEventKind.Started, MockEventKind.Ended);
        var shared = await database.MockShareLinks.FindShared(key, Learner.Cancel);
        Assert.Equal((state.Id, MockRole.Candidate), (shared!.Id, shared.Role));

        (await database.MockShareLinks.Revoke(state.Candidate, state.Id, Learner.Cancel)).Succeeded();
        Assert.Null(await database.MockShareLinks.FindShared(key, Learner.Cancel));
        Assert.NotEqual(
            key,
            (await database.MockShareLinks.Share(state.Candidate, state.Id, Learner.Cancel)).Succeeded());
    }

    [Fact]
    public async Task Sharing_a_report_again_returns_the_link_that_it_already_has()
    {
        var state = await Round.WithPartner(database);
        var first = await database.MockShareLinks.Share(state.Candidate, state.Id, Learner.Cancel);

        var second = await database.MockShareLinks.Share(state.Candidate, state.Id, Learner.Cancel);

        Assert.Equal(first.Succeeded(), second.Succeeded());
    }

    [Fact]
    public async Task Two_who_swap_roles_at_once_meet_in_one_second_mock()
    {
        var state = await Round.WithPartner(database);
        await state.Clock(MockEventKind.Started);
        Assert.IsType<MockRefusal.WrongState>(
            (await Sessions.Swap(state.Candidate, state.Id, "payments", Learner.Cancel)).Refusal);
        await state.Clock(MockEventKind.Ended);

        var swaps = await Task.WhenAll(
            Sessions.Swap(state.Candidate, state.Id, "payments", Learner.Cancel),
            Sessions.Swap(state.Interviewer, state.Id, "payments", Learner.Cancel));

        var next = Assert.Single(swaps, swap => swap is Guid).Succeeded();
        Assert.Equal(next, (await state.SeenBy(MockRole.Candidate)).NextSession);
        Assert.Equal(next, (await state.SeenBy(MockRole.Interviewer)).NextSession);
        Assert.Equal(next, await database.MockInvitations.JoinNextSession(state.Candidate, state.Id, Learner.Cancel));
        Assert.Equal(next, await database.MockInvitations.JoinNextSession(state.Interviewer, state.Id, Learner.Cancel));
        var second = (await Sessions.Find(state.Interviewer, next, Learner.Cancel))!;
        Assert.Equal((MockRole.Candidate, true, "payments"), (second.Role, second.HasPartner, second.Mock));
        Assert.False(second.IsStarted);
    }

    [Fact]
    public async Task Who_practiced_alone_has_nobody_to_swap_with()
    {
        var state = await Round.Alone(database);
        await state.Clock(MockEventKind.Started, MockEventKind.Ended);

        Assert.IsType<MockRefusal.NoPartner>(
            (await Sessions.Swap(state.Candidate, state.Id, "payments", Learner.Cancel)).Refusal);
    }

    [Fact]
    public async Task An_interview_is_deleted_with_its_candidate()
    {
        var state = await CreateFinishedSession();

        await database.Data.Delete(state.Candidate, Learner.Cancel);

        Assert.Null(await Sessions.Find(state.Interviewer, state.Id, Learner.Cancel));
        await using var db = database.Context();
        Assert.False(await db.MockEvents.AnyAsync(other => other.SessionId == state.Id, Learner.Cancel));
        Assert.False(await db.MockPapers.AnyAsync(paper => paper.SessionId == state.Id, Learner.Cancel));
    }

    [Fact]
    public async Task Only_the_candidate_deletes_an_interview_for_both()
    {
        var state = await CreateFinishedSession();
        Assert.IsType<Refusal.NotFound>((await Sessions.Delete(state.Interviewer, state.Id, Learner.Cancel)).Refusal);

        (await Sessions.Delete(state.Candidate, state.Id, Learner.Cancel)).Succeeded();

        Assert.Null(await Sessions.Find(state.Interviewer, state.Id, Learner.Cancel));
        await using var db = database.Context();
        Assert.False(await db.MockPapers.AnyAsync(paper => paper.SessionId == state.Id, Learner.Cancel));
    }

    [Fact]
    public async Task An_interviewer_who_leaves_takes_their_private_notes_and_leaves_the_rest()
    {
        var state = await CreateFinishedSession();

        await database.Data.Delete(state.Interviewer, Learner.Cancel);

        Assert.False((await state.SeenBy(MockRole.Candidate)).HasPartner);
        await using var db = database.Context();
        var papers = await db.MockPapers.Where(paper => paper.SessionId == state.Id)
            .Select(paper => paper.Paper)
            .ToListAsync(Learner.Cancel);
        Assert.Equal([MockDocument.Notes], papers);
    }

    [Fact]
    public async Task What_a_visitor_held_goes_into_the_account_that_they_sign_in_to()
    {
        var (owner, visitor, friend) = (await Visitor(), await Visitor(), await Visitor());
        await database.Register(owner);
        var asked = await Round.Between(database, candidate: visitor, interviewer: friend);
        var asking = await Round.Between(database, candidate: friend, interviewer: visitor);

        await database.SignIn(owner, visitor);

        Assert.Equal(MockRole.Candidate, (await Sessions.Find(owner, asked.Id, Learner.Cancel))!.Role);
        Assert.Equal(MockRole.Interviewer, (await Sessions.Find(owner, asking.Id, Learner.Cancel))!.Role);
        Assert.Empty(await database.MockSummaries.ListForUser(visitor, Learner.Cancel));
        Assert.Equal(2, (await database.MockSummaries.ListForUser(friend, Learner.Cancel)).Length);
    }

    private Task<Guid> Visitor() => database.Visitors.Create(Learner.Cancel);

    /// <summary>Creates a finished interview with notes from both participants.</summary>
    private async Task<Round> CreateFinishedSession()
    {
        var state = await Round.WithPartner(database);
        await state.Clock(MockEventKind.Started);
        await state.Write(MockRole.Candidate, MockDocument.Notes, "A cache");
        await state.Write(MockRole.Interviewer, MockDocument.Private, "Forgot the hot keys.");
        await state.Clock(MockEventKind.Ended);
        return state;
    }
}

public sealed class AfterwardsOnSqlite(SqliteDatabase database)
    : AfterwardsTests(database), IClassFixture<SqliteDatabase>;

public sealed class AfterwardsOnPostgreSql(PostgreSqlDatabase database)
    : AfterwardsTests(database), IClassFixture<PostgreSqlDatabase>;

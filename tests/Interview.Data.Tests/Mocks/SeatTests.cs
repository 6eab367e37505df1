using Interview.Data.Mocks;
using Interview.Data.Tests.Databases;
using Interview.Mocks.Sessions;

namespace Interview.Data.Tests.Mocks;

public abstract class SeatTests(Database database)
{
    private MockSessions Sessions => database.Mocks;

    [Fact]
    public async Task Who_practices_alone_is_the_candidate_and_has_nobody_to_invite()
    {
        var state = await Round.Alone(database);

        var seen = await state.SeenBy(MockRole.Candidate);

        Assert.Equal(MockRole.Candidate, seen.Role);
        Assert.True(seen.IsAlone);
        Assert.Null(seen.InviteKey);
        Assert.False(seen.HasPartner);
        Assert.False(seen.IsStarted);
    }

    [Theory]
    [InlineData(MockRole.Candidate, MockRole.Interviewer)]
    [InlineData(MockRole.Interviewer, MockRole.Candidate)]
    public async Task A_partner_takes_the_other_seat_and_keeps_it(MockRole own, MockRole other)
    {
        var (host, partner) = (await Visitor(), await Visitor());
        var (id, key) = await Invite(host, own);
        Assert.False((await Sessions.Find(host, id, Learner.Cancel))!.HasPartner);

        Assert.Equal(id, await database.MockInvitations.Join(partner, key, Learner.Cancel));
        Assert.Equal(id, await database.MockInvitations.Join(partner, key, Learner.Cancel));

        Assert.Equal(other, (await Sessions.Find(partner, id, Learner.Cancel))!.Role);
        var seen = (await Sessions.Find(host, id, Learner.Cancel))!;
        Assert.Equal(own, seen.Role);
        Assert.True(seen.HasPartner);
    }

    [Fact]
    public async Task Who_opens_their_own_link_leaves_the_other_seat_free()
    {
        var host = await Visitor();
        var (id, key) = await Invite(host, MockRole.Interviewer);

        Assert.Equal(id, await database.MockInvitations.Join(host, key, Learner.Cancel));

        Assert.False((await Sessions.Find(host, id, Learner.Cancel))!.HasPartner);
        Assert.True(await database.MockInvitations.CanJoin(null, key, Learner.Cancel));
    }

    [Fact]
    public async Task Of_twenty_who_join_at_the_same_moment_one_gets_the_seat()
    {
        var (id, key) = await Invite(await Visitor(), MockRole.Candidate);
        var guests = await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => Visitor()));

        var joined =
            await Task.WhenAll(guests.Select(guest => database.MockInvitations.Join(guest, key, Learner.Cancel)));

        Assert.Equal(id, Assert.Single(joined, item => item is not null));
        var seated = new List<Guid>();
        foreach (var guest in guests)
        {
            if (await Sessions.Find(guest, id, Learner.Cancel) is not null)
            {
                seated.Add(guest);
            }
        }

        Assert.Equal(guests[Array.FindIndex(joined, item => item is not null)], Assert.Single(seated));
        Assert.False(await database.MockInvitations.CanJoin(await Visitor(), key, Learner.Cancel));
        Assert.True(await database.MockInvitations.CanJoin(seated[0], key, Learner.Cancel));
    }

    [Fact]
    public async Task A_link_that_names_no_interview_leads_nowhere()
    {
        Assert.Null(await database.MockInvitations.Join(await Visitor(), "none", Learner.Cancel));
        Assert.False(await database.MockInvitations.CanJoin(null, "none", Learner.Cancel));
        Assert.Null(await database.MockInvitations.FindAppointment("none", Learner.Cancel));
    }

    [Fact]
    public async Task An_interview_is_there_for_its_two_people_only()
    {
        var state = await Round.WithPartner(database);
        var stranger = await Visitor();

        Assert.Null(await Sessions.Find(stranger, state.Id, Learner.Cancel));
        Assert.Null(await Sessions.Find(null, state.Id, Learner.Cancel));
        Assert.Empty(await database.MockSummaries.ListForUser(stranger, Learner.Cancel));
        Assert.IsType<Refusal.NotFound>(
            (await Sessions.Add(stranger, state.Id, _ => [new MockStarted()], Learner.Cancel)).Refusal);
        Assert.IsType<Refusal.NotFound>(
            (await database.MockDocuments.Write(stranger, state.Id, MockDocument.Notes, "Mine", null, Learner.Cancel))
            .Refusal);
        Assert.IsType<Refusal.NotFound>((await Sessions.Swap(stranger, state.Id, "chat", Learner.Cancel)).Refusal);
        Assert.Equal(
            state.Id, Assert.Single(await database.MockSummaries.ListForUser(state.Candidate, Learner.Cancel)).Id);
        Assert.Equal(
            state.Id, Assert.Single(await database.MockSummaries.ListForUser(state.Interviewer, Learner.Cancel)).Id);
    }

    private Task<Guid> Visitor() => database.Visitors.Create(Learner.Cancel);

    private async Task<(Guid Id, string Key)> Invite(Guid host, MockRole role)
    {
        var id = await Sessions.Create(
            host, "chat", InterviewLevel.Staff, 25, new Partner(role), Learner.Cancel);
        return (id, (await Sessions.Find(host, id, Learner.Cancel))!.InviteKey!);
    }
}

public sealed class SeatsOnSqlite(SqliteDatabase database) : SeatTests(database), IClassFixture<SqliteDatabase>;

public sealed class SeatsOnPostgreSql(PostgreSqlDatabase database)
    : SeatTests(database), IClassFixture<PostgreSqlDatabase>;

using Interview.Data.Accounts;
using Interview.Data.Emails;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Integrations;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.People;
using Interview.Data.Hiring.Records;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Formats;
using Interview.Data.Tests.Shortcuts;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring.People;

/// <summary>Anyone can type a candidate's name and address into a public link.</summary>
public abstract class PublicSignUpTests(Database database) : IAsyncLifetime
{
    private const string Name = "Real Person";
    private const string Address = "real@example.org";

    private TestTeam _team = null!;
    private Guid _set;
    private Guid _assessment;
    private string _publicKey = "";

    private static CancellationToken Cancel => Learner.Cancel;

    private CandidateProfiles Profiles => Get<CandidateProfiles>();

    public async ValueTask InitializeAsync()
    {
        await database.InitializeAsync();
        _team = await TestTeam.Create(database);
        await _team.ConfirmsAddresses();
        var question = await _team.Writes("kind: open", "Why?\n\n## Model answer\n\nSo.\n\n## Rubric\n\n- One\n- Two");
        _set = await _team.Publishes(new FixedPart(question.Id));
        _assessment = await _team.Assesses(_set);
        var link = await database.Assessments.CreatePublicLink(_team.Owner, _team.Id, _assessment, 9, Cancel);
        _publicKey = link.Succeeded();
    }

    public async ValueTask DisposeAsync()
    {
        await database.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public async Task A_strangers_copy_and_deletion_cover_only_their_sign_up()
    {
        var invited = await Invite();
        await StartInterview();
        var stranger = await SignUp();

        var file = await Get<CandidateFiles>()
            .Export(_team.Curator, _team.Id, stranger.Candidate, FileCopy.Candidate, Cancel);
        await Get<CandidateData>().Delete(_team.Curator, _team.Id, stranger.Candidate, Cancel);

        Assert.Empty(file!.OtherRecords);
        Assert.Empty(file.LiveInterviews);
        var left = Assert.Single(Assert.Single(await ListPeople()).Records);
        Assert.Equal((invited, 1), (left.Id, left.InterviewCount));
    }

    [Fact]
    public async Task Each_sign_up_has_a_row_of_its_own_in_the_table()
    {
        await SignUp();
        await Invite();
        await SignUp();

        var table = await _team.ListCandidates(_team.Curator);

        Assert.Equal([1, 1, 1], table.Rows.Select(row => row.Stages.Count));
        Assert.Equal([true, false, true], table.Rows.Select(row => row.MayBeDuplicate));
    }

    [Fact]
    public async Task An_interviews_decision_is_not_the_latest_decision_of_a_sign_up()
    {
        var stranger = await SignUp();
        var interview = await StartInterview();
        await database.Transactions.Run(
            db => db.LiveInterviews.Where(row => row.Id == interview)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Decision, Decision.Advance)),
            Cancel);

        var latest = await Get<TeamAuthorizer>().Read(
            _team.Curator,
            _team.Id,
            TeamRight.Read,
            async work => await LatestDecisions.Load(work, work.QueryTeamCandidates(), Cancel),
            Cancel);

        Assert.Equal(Decision.Open, latest![stranger.Candidate].Decision);
    }

    [Fact]
    public async Task A_sign_up_does_not_count_as_an_invitation_to_its_address()
    {
        await SignUp("Someone Else");
        NewCandidate[] people = [new(Name, Address)];
        var application = new Application(Tracker.Greenhouse, "17", Address, Address: null);

        var tracking = await Get<TrackedCandidates>().Link(_team.Curator, _team.Id, _assessment, application, Cancel);
        var conflicts = await Profiles.ListNameConflicts(_team.Curator, _team.Id, people, Cancel);
        var answer = await database.Repeatable.Invite(_team.Curator, _team.Id, _assessment, new(people), Cancel);

        Assert.Equal(TrackingState.NotInvited, tracking!.State);
        Assert.Empty(conflicts!);
        var invited = Assert.Single(answer.Succeeded().Links ?? []).Candidate;
        var table = await _team.ListCandidates(_team.Curator);
        Assert.False(table.Rows.Single(row => row.Main.Record == invited).HasSharedEmail);
    }

    [Fact]
    public async Task A_sign_up_does_not_block_an_interview_with_the_owner_of_its_address()
    {
        var stranger = await SignUp();
        await StartInterview(stranger.Candidate);
        var known = await Invite("earlier@example.org");

        await StartInterview(known);

        Assert.Equal([2, 1], (await ListPeople()).Select(person => person.Records.Length));
    }

    [Fact]
    public async Task An_interview_that_outlasts_a_sign_up_does_not_prove_its_address()
    {
        var invited = await Invite();
        var stranger = await SignUp();
        database.Clock.Advance(TimeSpan.FromDays(70));

        await StartInterview(stranger.Candidate);

        Assert.Equal([invited], await ListRecords(invited));
        Assert.Equal(2, (await ListRecords(stranger.Candidate)).Count);
    }

    [Fact]
    public async Task A_withdrawn_address_signs_up_like_any_other_and_stays_withdrawn()
    {
        var invited = await Invite();
        await Get<Candidates>().Withdraw(_team.Curator, _team.Id, invited, Cancel);

        var stranger = await SignUp();

        Assert.NotEqual(invited, stranger.Candidate);
        var withdrawn = await Get<Candidates>().Find(_team.Curator, _team.Id, _assessment, invited, Cancel);
        Assert.Equal(InvitationStatus.Withdrawn, withdrawn!.Status);
    }

    [Fact]
    public async Task A_member_finds_a_sign_up_by_its_address_and_merges_it()
    {
        var invited = await Invite();
        var signUp = await SignUp();

        var found = await Profiles.ListSimilar(_team.Curator, _team.Id, Address, Cancel);
        await Profiles.Merge(_team.Curator, _team.Id, invited, signUp.Candidate, Cancel);

        Assert.Equal([signUp.Candidate, invited], found!.Select(person => person.Main.Id));
        Assert.Equal([signUp.Candidate, invited], await ListRecords(invited));
    }

    [Fact]
    public async Task A_sign_up_that_is_merged_with_the_owner_of_its_address_counts_as_invited()
    {
        var signUp = await SignUp();
        await StartInterview();
        var interviewed = (await ListPeople())[0].Records[0].Id;
        await Profiles.Merge(_team.Curator, _team.Id, interviewed, signUp.Candidate, Cancel);

        var answer = await database.Repeatable.Invite(
            _team.Curator, _team.Id, _assessment, new([new(Name, Address)]), Cancel);

        Assert.Equal([Address], answer.Succeeded().Known);
    }

    [Fact]
    public async Task Merging_two_sign_ups_does_not_prove_their_address()
    {
        var invited = await Invite();

        await Profiles.Merge(_team.Curator, _team.Id, (await SignUp()).Candidate, (await SignUp()).Candidate, Cancel);

        Assert.Equal([invited], await ListRecords(invited));
    }

    [Theory]
    [InlineData("REAL@example.org", true, 1)]
    [InlineData("real@example.org", false, 2)]
    [InlineData("other@example.org", true, 2)]
    public async Task An_account_proves_only_its_own_confirmed_address(string email, bool isConfirmed, int people)
    {
        await Invite();
        var account = (await Get<UserActions>().Add(email, by: null, Cancel)).Succeeded();
        await database.Transactions.Run(
            db => db.Accounts.Where(row => row.Id == account)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.EmailConfirmed, isConfirmed)),
            Cancel);

        await database.Links.Enroll(_publicKey, account, Name, Address, Cancel);

        Assert.Equal(people, (await ListPeople()).Count);
    }

    [Theory]
    [InlineData(Name, EmailState.Sent, 1)]
    [InlineData(Name, EmailState.Refused, 2)]
    [InlineData("Another Name", EmailState.Sent, 2)]
    public async Task Starting_with_an_emailed_link_proves_the_address(string name, EmailState state, int people)
    {
        var signUp = await SignUp(name);
        await Invite();
        var key = await EmailNewLink(signUp.Candidate, state);
        Assert.Equal(2, (await ListPeople()).Count);

        await Attempt.Start(database, key);

        Assert.Equal(people, (await ListPeople()).Count);
    }

    [Fact]
    public async Task An_emailed_link_does_not_make_an_earlier_attempt_the_recipients()
    {
        await Invite();
        var stranger = await SignUp();
        var attempt = await Attempt.Start(database, stranger.Key);
        var key = await EmailNewLink(stranger.Candidate, EmailState.Sent);
        var recipient = await database.Visitors.Create(Cancel);

        Assert.Equal(attempt.Candidate, (await database.Seats.Continue(key, recipient, Cancel)).Succeeded());
        await database.Seats.Start(key, recipient, Cancel);

        Assert.Equal(2, (await ListPeople()).Count);
    }

    [Fact]
    public async Task An_emailed_link_does_not_make_an_earlier_deletion_request_the_recipients()
    {
        await Invite();
        var stranger = await SignUp();
        await Get<DeletionRequests>().Submit(stranger.Key, Cancel);

        await Attempt.Start(database, await EmailNewLink(stranger.Candidate, EmailState.Sent));

        Assert.Equal(2, (await ListPeople()).Count);
    }

    private async Task<CandidateLink> SignUp(string name = Name)
    {
        database.Clock.Advance(TimeSpan.FromSeconds(1));
        var browser = await database.Visitors.Create(Cancel);
        var key = await database.Links.Enroll(_publicKey, browser, name, Address, Cancel);
        key.Succeeded();
        var offer = await database.Links.Open(key.Succeeded(), browser, Cancel);
        return new CandidateLink(offer!.Candidate!.Value, key.Succeeded());
    }

    private async Task<Guid> Invite(string email = Address)
    {
        database.Clock.Advance(TimeSpan.FromSeconds(1));
        var links =
            await database.Repeatable.InviteAll(_team.Curator, _team.Id, _assessment, [new(Name, email)], Cancel);
        return links.Succeeded()[0].Candidate;
    }

    private async Task<Guid> StartInterview(Guid? known = null)
    {
        database.Clock.Advance(TimeSpan.FromSeconds(1));
        var request = new NewLiveInterview([_team.Owner]) { Name = Name, Email = Address, Candidate = known };
        var started = await Get<LiveInterviews>().Start(_team.Owner, _team.Id, _set, request, Cancel);
        started.Succeeded();
        return started.Succeeded();
    }

    private async Task<string> EmailNewLink(Guid candidate, EmailState state)
    {
        var link = await Get<InvitationCopies>().Renew(_team.Curator, _team.Id, candidate, Cancel);
        var due = await Get<EmailQueue>().Take(Cancel);
        await Get<EmailQueue>().RecordOutcome(due!, state, Cancel);
        return link.Succeeded().Key;
    }

    private async Task<IReadOnlyList<CandidateProfile>> ListPeople() =>
        (await Profiles.ListForTeam(_team.Curator, _team.Id, Cancel))!;

    private async Task<List<Guid>> ListRecords(Guid candidate) =>
        [.. (await Profiles.Find(_team.Curator, _team.Id, candidate, Cancel))!.Records.Select(record => record.Id)];

    private T Get<T>()
        where T : notnull => database.Services.GetRequiredService<T>();
}

public sealed class PublicSignUpsOnSqlite()
    : PublicSignUpTests(new SqliteDatabase { Questions = DataFormat.NoQuestions() });

public sealed class PublicSignUpsOnPostgreSql(OwnServer server)
    : PublicSignUpTests(new PostgreSqlDatabase(server) { Questions = DataFormat.NoQuestions() });

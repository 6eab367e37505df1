using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.People;
using Interview.Data.Hiring.Records;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Formats;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions.Kinds.Open;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring.People;

public abstract class CandidateProfileTests(Database database) : IAsyncLifetime
{
    private TestTeam _team = null!;
    private Guid _set;
    private Guid _assessment;

    private static CancellationToken Cancel => Learner.Cancel;

    private CandidateProfiles Profiles => Get<CandidateProfiles>();

    public async ValueTask InitializeAsync()
    {
        await database.InitializeAsync();
        _team = await TestTeam.Create(database);
        var question = await _team.Writes("kind: open", "Why?\n\n## Model answer\n\nSo.\n\n## Rubric\n\n- One\n- Two");
        _set = await _team.Publishes(new FixedPart(question.Id));
        _assessment = await _team.Assesses(_set);
    }

    public async ValueTask DisposeAsync()
    {
        await database.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public async Task The_same_name_is_the_same_person_only_at_the_same_address()
    {
        await StartInterview("Ana Díaz", "ANA@example.org");
        await Invite("díaz, ana", "ana@example.org");
        await Invite("Ana Díaz", "other@example.org");

        Assert.Equal([1, 2], (await List()).Select(profile => profile.Records.Length));
    }

    [Fact]
    public async Task An_interview_joins_the_test_of_the_same_address_unless_that_is_deleted_soon()
    {
        var soon = await Invite("Ana", "ana@example.org");
        var late = await Invite("Bo", "bo@example.org");

        Assert.Equal(soon, await StartInterview("Ana", "ana@example.org"));
        database.Clock.Advance(TimeSpan.FromDays(70));
        var separate = await StartInterview("Bo", "bo@example.org");
        Assert.Equal([separate, late], (await List())[0].Records.Select(record => record.Id));

        database.Clock.Advance(TimeSpan.FromDays(30));
        await Get<CandidateData>().DeleteDue(Cancel);
        Assert.Equal(separate, Assert.Single(Assert.Single(await List()).Records).Id);
    }

    [Fact]
    public async Task A_merged_person_is_renamed_exported_and_deleted_as_one()
    {
        var interviewed = await StartInterview("ana diaz", email: "");
        var invited = await Invite("Ana Díaz", "ana@example.org");
        await Profiles.Merge(_team.Curator, _team.Id, invited, interviewed, Cancel);
        await Invite("Ana Díaz", "Ana@example.org");
        var other = await Invite("Bo", "bo@example.org");

        await Profiles.Rename(_team.Curator, _team.Id, interviewed, " Ana Díaz Ruiz ", Cancel);
        var file = await Get<CandidateFiles>().Export(_team.Curator, _team.Id, interviewed, FileCopy.Team, Cancel);
        await Get<CandidateData>().Delete(_team.Curator, _team.Id, interviewed, Cancel);

        Assert.Single(file!.LiveInterviews);
        Assert.Equal(["Ana Díaz Ruiz", "Ana Díaz Ruiz"], file.OtherRecords.Select(record => record.Name));
        Assert.Equal(other, Assert.Single(await List()).Main.Id);
        Assert.Empty((await Get<Scorecards>().List(_team.Curator, _team.Id, new(), Cancel))!);
    }

    [Fact]
    public async Task Records_stay_together_when_the_one_that_was_merged_expires()
    {
        var invited = await Invite("Ana", "ana@example.org");
        await Profiles.Merge(_team.Curator, _team.Id, invited, await StartInterview("Ana", email: ""), Cancel);
        var terms = TestTeam.Terms(database) with { KeepUntil = database.Clock.Now.AddYears(1) };
        _assessment = await _team.Assesses(_set, terms);
        await Invite("Ana", "ana@example.org");

        database.Clock.Advance(TimeSpan.FromDays(100));
        await Get<CandidateData>().DeleteDue(Cancel);

        Assert.Equal(2, Assert.Single(await List()).Records.Length);
    }

    [Fact]
    public async Task A_grader_can_neither_list_nor_guess_whose_test_is_waiting()
    {
        var attempt = await Attempt.Start(database, (await _team.Invites(_assessment)).Key);
        await attempt.Answers(0, OpenQuestion.Submission("", "An outbox."));
        await attempt.Submits();
        await Invite("Not Started", "later@example.org");

        var listed = await _team.ListCandidates(_team.Reviewer);

        Assert.Equal("Candidate 1", Assert.Single(listed.Rows).Main.Name);
        Assert.Empty((await Profiles.ListSimilar(_team.Reviewer, _team.Id, "Some Name", Cancel))!);
        Assert.Empty((await Profiles.ListSimilar(_team.Reviewer, _team.Id, "name@example.org", Cancel))!);
        Assert.Single((await Profiles.ListSimilar(_team.Curator, _team.Id, "some  name", Cancel))!);
    }

    [Fact]
    public async Task An_interview_joins_the_test_with_its_set_whichever_record_was_chosen()
    {
        var sameRole = await Invite("Ana", "ana@example.org");
        var question = await _team.Writes("kind: true-false\nanswer: true", "Does Raft elect a leader?");
        _assessment = await _team.Assesses(await _team.Publishes(new FixedPart(question.Id)));
        var otherRole = await Invite("Ana", "ana@example.org");

        Assert.Equal(sameRole, await StartInterview("Anna", "ANA@example.org", otherRole));
    }

    [Fact]
    public async Task Two_names_at_one_address_stay_two_people()
    {
        var ana = await Invite("Ana", "jobs@example.org");
        await StartInterview("Bo", "JOBS@example.org");
        await Invite("Bo", "jobs@example.org");
        Assert.Equal([("Bo", 2), ("Ana", 1)], (await List()).Select(person => (person.Name, person.Records.Length)));

        await Get<CandidateData>().Delete(_team.Curator, _team.Id, ana, Cancel);
        await Invite("Bo", "jobs@example.org");

        Assert.Equal(3, Assert.Single(await List()).Records.Length);
    }

    [Theory]
    [InlineData("new@example.org", 3)]
    [InlineData("bo@example.org", 3)]
    [InlineData("ana@example.org", 2)]
    public async Task A_corrected_address_joins_only_someone_with_the_same_name(string corrected, int people)
    {
        await Invite("Ana", "ana@example.org");
        await Invite("Bo", "bo@example.org");
        await Invite("Ana", "typo@example.org");
        var mistyped = await Invite("Ana", "typo@example.org");

        await Profiles.CorrectEmail(_team.Curator, _team.Id, mistyped, corrected, Cancel);

        var listed = await List();
        Assert.Equal(people, listed.Count);
        Assert.Equal([corrected], listed[0].Emails);
    }

    [Theory, InlineData("n/a"), InlineData("Ana <ana@example.org>")]
    public async Task A_placeholder_is_no_address(string email)
    {
        var request = new NewLiveInterview([_team.Owner]) { Name = "Ana", Email = email };

        var result = await Get<LiveInterviews>().Start(_team.Owner, _team.Id, _set, request, Cancel);

        Assert.IsType<TeamRefusal.InvalidPerson>(result.Refusal);
    }

    private async Task<Guid> Invite(string name, string email)
    {
        database.Clock.Advance(TimeSpan.FromSeconds(1));
        var links =
            await database.Repeatable.InviteAll(_team.Curator, _team.Id, _assessment, [new(name, email)], Cancel);
        return links.Succeeded()[0].Candidate;
    }

    private async Task<Guid> StartInterview(string name, string email, Guid? known = null)
    {
        database.Clock.Advance(TimeSpan.FromSeconds(1));
        var request = new NewLiveInterview([_team.Owner]) { Name = name, Email = email, Candidate = known };
        var started = await Get<LiveInterviews>().Start(_team.Owner, _team.Id, _set, request, Cancel);
        return (await Get<Scorecards>().List(_team.Owner, _team.Id, new(started.Succeeded()), Cancel))![0].Candidate.Id;
    }

    private async Task<IReadOnlyList<CandidateProfile>> List() =>
        (await Profiles.ListForTeam(_team.Curator, _team.Id, Cancel))!;

    private T Get<T>()
        where T : notnull => database.Services.GetRequiredService<T>();
}

public sealed class CandidateProfilesOnSqlite()
    : CandidateProfileTests(new SqliteDatabase { Questions = DataFormat.NoQuestions() });

public sealed class CandidateProfilesOnPostgreSql(OwnServer server)
    : CandidateProfileTests(new PostgreSqlDatabase(server) { Questions = DataFormat.NoQuestions() });

using Interview.Data.Crash;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.Sets.Updating;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring.Sets;

public abstract class QuestionSetTests(Database database)
{
    private QuestionSets Sets => database.Sets;

    [Fact]
    public async Task A_change_in_the_bank_is_no_pending_edit()
    {
        var team = await TestTeam.Create(database);
        var asked = database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/a"));
        var set = await team.Publishes(new FixedPart(asked.Id));
        await team.Assesses(set);
        database.Bank.Put(SelfGraded.Ask(asked.Id, "Another wording"));

        var pending = await database.Services.GetRequiredService<SetUpdates>()
            .FindPending(team.Curator, team.Id, set, Learner.Cancel);

        Assert.Empty(pending!.Edits);
    }

    [Fact]
    public async Task A_published_version_stays_as_it_is()
    {
        var team = await TestTeam.Create(database);
        var (first, second) = (Ask("a"), Ask("b"));
        var set = (await Sets.Create(team.Curator, team.Id, "Senior", Learner.Cancel)).Succeeded();
        await Save(team, set, new FixedPart(first));
        Assert.Equal(1, (await Sets.Publish(team.Curator, team.Id, set, Learner.Cancel))!.Version);
        var before = (await Sets.GetVersion(team.Viewer, team.Id, set, 1, Learner.Cancel))!;

        database.Bank.Put(SelfGraded.Ask(first, "Another wording"));
        await Save(team, set, new FixedPart(first), new FixedPart(second));
        Assert.Equal(2, (await Sets.Publish(team.Curator, team.Id, set, Learner.Cancel))!.Version);

        var after = (await Sets.GetVersion(team.Viewer, team.Id, set, 1, Learner.Cancel))!;
        Assert.Equal(before.Items, after.Items);
        Assert.Equal([1, 2], (await Sets.Find(team.Viewer, team.Id, set, Learner.Cancel))!.Versions
            .Select(version => version.Number));
        var changes = (await Sets.Compare(team.Viewer, team.Id, set, 1, 2, Learner.Cancel))!;
        Assert.Equal(
            [$"{first} > {first}", $" > {second}"],
            changes.Cast<PartChange>().Select(change => $"{change.Before?.Subject} > {change.After?.Subject}"));
    }

    [Fact]
    public async Task A_set_with_faults_is_not_published()
    {
        var team = await TestTeam.Create(database);
        var set = (await Sets.Create(team.Curator, team.Id, "Senior", Learner.Cancel)).Succeeded();

        Assert.Null((await Sets.Publish(team.Curator, team.Id, set, Learner.Cancel))!.Version);
        await Save(team, set, new FixedPart("nobody/knows"));
        var check = (await Sets.Publish(team.Curator, team.Id, set, Learner.Cancel))!;

        Assert.Equal(new SetFault(0, 0, check.Faults[0].Problem), Assert.Single(check.Faults));
        Assert.Null(await Sets.GetVersion(team.Viewer, team.Id, set, 1, Learner.Cancel));
    }

    [Fact]
    public async Task A_set_says_how_many_answers_stand_on_this_site()
    {
        var team = await TestTeam.Create(database);
        var set = (await Sets.Create(team.Curator, team.Id, "Senior", Learner.Cancel)).Succeeded();
        await Save(team, set, new FixedPart(Ask("a")), new FixedPart(Ask("b")));

        var check = (await Sets.Check(team.Viewer, team.Id, set, Learner.Cancel))!;

        Assert.Null(check.Version);
        Assert.Equal((2, 2), (check.Questions, check.PublicQuestions));
    }

    [Fact]
    public async Task An_import_is_saved_whole_or_not_at_all()
    {
        var (team, other) = (await TestTeam.Create(database), await TestTeam.Create(database));
        var imports = database.Services.GetRequiredService<TeamQuestionImports>();
        var questions = database.Own.NewIds().Take(2)
            .Select((id, index) => database.Own.Parse(id, $"{id}: Question {index}").Question!).ToList();
        (await database.TeamQuestions.Save(other.Curator, other.Id, questions[1], Learner.Cancel)).Succeeded();
        var imported = new ImportedSet(new SetDraft("Senior", SetDefinition.Empty));

        Assert.IsType<Refusal.NotFound>((await Save(imported, questions)).Refusal);
        Assert.Empty((await database.TeamQuestions.ListForTeam(team.Viewer, team.Id, Learner.Cancel))!);
        Assert.Empty((await Sets.ListForTeam(team.Viewer, team.Id, Learner.Cancel))!);

        await Save(imported, [questions[0]]);
        var stored = await database.Services.GetRequiredService<SetOverviews>()
            .ListForTeam(team.Curator, team.Id, Learner.Cancel);
        var renamed = new ImportedSet(new SetDraft("Staff", SetDefinition.Empty)) { Replaces = stored![0] };
        await Save(renamed, [questions[0]]);

        Assert.IsType<TeamRefusal.EditConflict>((await Save(renamed, [])).Refusal);
        Assert.Equal("Staff", Assert.Single((await Sets.ListForTeam(team.Viewer, team.Id, Learner.Cancel))!).Title);
        var teamQuestion = Assert.Single(
            (await database.TeamQuestions.ListForTeam(team.Viewer, team.Id, Learner.Cancel))!);
        Assert.Equal((questions[0].Id, TeamQuestionState.Draft), (teamQuestion.Question.Id, teamQuestion.State));
        var log = (await database.Audit.ListPage(team.Owner, team.Id, page: 1, size: 50, Learner.Cancel))!;
        Assert.Equal(
            ["1", "1"], log.Where(entry => entry.Action == TeamAction.ImportedSet).Select(entry => entry.Detail));

        Task<Result<TeamQuestionImport>> Save(ImportedSet set, List<Question> added) => imports.Save(
            team.Curator,
            team.Id,
            "set.zip",
            [.. added.Select(one => new TeamQuestionEdit(one, null))],
            set,
            Learner.Cancel);
    }

    /// <summary>A question of the bank that no other test edits.</summary>
    private string Ask(string name) => database.Bank.Put(SelfGraded.Ask($"{Guid.NewGuid():n}/{name}")).Id;

    private Task<Result<SetSaveResult>> Save(TestTeam team, Guid set, params SetPart[] parts) => Sets.Save(
        team.Curator,
        team.Id,
        set,
        "Senior",
        new SetDefinition([new SetSection("Core", 1, 30, IsShuffled: false, [.. parts])], []),
        Learner.Cancel);
}

public sealed class QuestionSetsOnSqlite(SqliteDatabase database)
    : QuestionSetTests(database), IClassFixture<SqliteDatabase>;

public sealed class QuestionSetsOnPostgreSql(PostgreSqlDatabase database)
    : QuestionSetTests(database), IClassFixture<PostgreSqlDatabase>;

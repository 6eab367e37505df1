using Bunit;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Questions;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions.Kinds.Open;
using Interview.Questions.Tests;
using Interview.Web.Hiring.Sets.Importing;
using Interview.Web.Library.Questions.Imports;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Shared.Scheduling;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

[Collection(nameof(SharedSmallApps))]
public sealed class TeamImportTests(SmallApp app) : IAsyncLifetime
{
    private const string Header = "Question,A,B,Answer\n";
    private const string Lease = "Which of these locks expires?,A mutex,A lease,";
    private const string Sibling = "Which of these locks renews?,A mutex,A lease,B";
    private const string Sheet = $"{Header}{Lease}B\nHow many nodes?,,,3";
    private const string Leaky = "- Why log?\n- Why lock? (Expected: races)";

    private Member _member = null!;
    private ImportTab _tab = null!;
    private Guid _team;

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _member = await Member.Register(app);
        _team = Guid.Parse((await _member.CreatesTeam()).Split('/')[^1]);
        _tab = new ImportTab(app.Services, _member.Id, _team);
        await _tab.Import(Sheet);
    }

    public ValueTask DisposeAsync() => _tab.DisposeAsync();

    [Fact]
    public async Task Text_that_was_not_read_yet_is_saved_once()
    {
        _tab.Type("- Why log?");

        Assert.Equal("Why log?", Assert.Single((await _tab.Save())!.Questions).Prompt.Plain);
        Assert.Empty((await _tab.Save())!.Questions);
        Assert.Equal("", _tab.Text);
    }

    [Fact]
    public async Task A_held_back_question_waits_until_its_answer_is_moved()
    {
        await _tab.Paste(Leaky);
        var first = (await _tab.Save())!;

        Assert.Equal("Why log?", Assert.Single(first.Questions).Prompt.Plain);
        Assert.Equal(("1 question is held back under Paste or upload.", Leaky), (first.Note, _tab.Text));

        await _tab.Click("Make it the answer");

        var second = Assert.Single((await _tab.Save())!.Questions);
        Assert.Equal(
            ("Why lock?", "Why lock?", "races"), (second.Title, second.Prompt.Plain, second.RightAnswer.Plain));
    }

    [Fact]
    public async Task An_overruled_warning_stays_overruled_after_another_edit()
    {
        await _tab.Paste(Leaky);
        await _tab.Click("Keep as written");
        await _tab.Paste($"- Why shard?\n{Leaky}");

        Assert.Equal("Why lock? (Expected: races)", (await _tab.Save())!.Questions[2].Prompt.Plain);
    }

    [Fact]
    public async Task Text_without_a_question_is_shown_as_unused()
    {
        await _tab.Upload("Our notes.", "notes.md");

        Assert.Equal("Our notes.", _tab.Panel.Find(".unused pre").TextContent);
    }

    [Fact]
    public async Task A_file_over_the_limit_is_refused()
    {
        await _tab.Upload(new byte[(OwnQuestionImporter.MaxFileMegabytes << 20) + 1], "quiz.gift");

        Assert.Equal(["This file is over 10 MB. Split it into smaller files."], _tab.Problems);
    }

    [Fact]
    public async Task A_spreadsheet_imported_twice_gives_the_same_questions_ready_to_send()
    {
        var again = await _tab.Import(Sheet);
        var set = await CreateSet(again);

        var teamQuestions = await ListItems();
        Assert.Equal("Your team already had 2 of these questions.", again.Note);
        Assert.Equal(teamQuestions.Select(teamQuestion => teamQuestion.Question.Id), again.Questions.Select(
            question => question.Id));
        Assert.Single(Assert.IsType<OpenQuestion>(teamQuestions[1].Question).Rubric);
        var check = await app.Services.GetRequiredService<QuestionSets>().Check(_member.Id, _team, set, Cancel);
        Assert.Empty(check!.Faults);
    }

    [Fact]
    public async Task A_busy_judge_is_reported_as_busy_and_the_import_can_be_retried()
    {
        await _tab.Upload(CodeSamples.Exercise, "counter.md");

        Assert.Null(await FullQueue.During(app.Services, _tab.Save));
        Assert.Contains("The judge is busy. Try again in a moment.", _tab.Problems[1], StringComparison.Ordinal);
        Assert.Single((await _tab.Save())!.Questions);
    }

    [Theory]
    [InlineData($"{Lease}B\nWhy?,,,Because", "Unchanged New")]
    [InlineData($"{Lease}A", "Changed")]
    [InlineData($"{Lease}A\n{Lease}B", "New Unchanged")]
    [InlineData("Which of those locks expires?,A mutex,A lease,B", "Similar")]
    [InlineData("Which of these locks blocks?,A mutex,A lease,A", "New")]
    [InlineData("Which of these locks expires?,Redlock,flock,A", "New")]
    [InlineData("How many zones?,,,3", "New")]
    [InlineData("How many more nodes?,,,5", "New")]
    [InlineData("How many more nodes?,,,3", "Similar")]
    public async Task A_row_updates_only_the_same_question(string rows, string statuses)
    {
        await _tab.Upload(Header + rows);

        Assert.Equal(statuses, _tab.Statuses);
    }

    [Fact]
    public async Task A_similar_question_is_added_by_default()
    {
        await _tab.Import($"{Header}{Sibling}");

        Assert.Equal(
            ["Which of these locks expires?", "How many nodes?", "Which of these locks renews?"],
            await ListPrompts());
    }

    [Fact]
    public async Task A_similar_question_is_replaced_on_request()
    {
        await _tab.Upload($"{Header}{Sibling}");

        await _tab.Panel.Find("[type=radio][value=Replace]").ChangeAsync(new ChangeEventArgs { Value = "Replace" });
        await _tab.Save();

        Assert.Equal(["Which of these locks renews?", "How many nodes?"], await ListPrompts());
    }

    [Fact]
    public async Task A_file_with_the_id_of_a_question_updates_it_whatever_its_prompt()
    {
        var source = (await ListItems())[0].Question.Source
            .Replace("Which of these locks expires?", "What ends by itself?", StringComparison.Ordinal);

        await _tab.Import(source, "edited.md");

        Assert.Equal(["What ends by itself?", "How many nodes?"], await ListPrompts());
    }

    [Fact]
    public async Task Importing_again_updates_in_place_and_keeps_the_teams_edits()
    {
        await _tab.Import("Type,Question,Answer\nNumber,How many nodes?,3");
        await AddKeys(index: 0, "points: 2.5\nteam-topic: \"CI/CD: locks\"");
        var before = await ListItems();

        await _tab.Upload($"{Header}{Lease}A\nHow many nodes?,,,3");
        var lead = _tab.Panel.Find(".import-preview .aside").TextContent;
        await _tab.Save();

        Assert.Contains("1 changed, 1 unchanged.", lead, StringComparison.Ordinal);
        var after = (await ListItems()).Select(teamQuestion => teamQuestion.Question).ToList();
        Assert.Equal(before.Select(teamQuestion => teamQuestion.Question.Id), after.Select(question => question.Id));
        Assert.Equal(
            ("A mutex", 2.5, "CI/CD: locks", "numeric"),
            (after[0].RightAnswer.Plain, after[0].Points, after[0].TeamTopic, after[1].Kind));
    }

    [Fact]
    public async Task A_file_without_a_rubric_keeps_the_existing_one()
    {
        await _tab.Import("Question,Answer,Rubric\nWhy retry?,Old,\"Timeouts\nCrashes\"");

        await _tab.Import("Question,Answer\nWhy retry?,New");

        var question = Assert.IsType<OpenQuestion>(
            Assert.Single(await ListItems(), teamQuestion => teamQuestion.Question.Title == "Why retry?").Question);
        Assert.Equal(("New", 2), (question.ModelAnswer.Plain, question.Rubric.Length));
    }

    [Fact]
    public async Task An_empty_cell_clears_its_part_of_the_question()
    {
        const string Columns = "Question,Answer,Topic,Points,Rubric,Follow-up,Red flags,Why\n";
        await _tab.Import($"{Columns}Why retry?,Timeouts,Ops,3,Backoff,How often?,Never does,It heals");

        await _tab.Import($"{Columns}Why retry?,,,,,,,");

        var question = (await ListItems())[^1].Question;
        Assert.Equal((null, null), (question.TeamTopic, question.Points));
        Assert.DoesNotMatch("Timeouts|Ops|Backoff|How often|Never does|It heals", question.Source);
    }

    [Fact]
    public async Task A_retired_question_stays_retired()
    {
        var first = (await ListItems())[0].Question;
        await app.Services.GetRequiredService<TeamQuestionBatches>().Retire(_member.Id, _team, [first], Cancel);

        await _tab.Upload($"{Header}{Lease}A\nHow many nodes?,,,3");
        var statuses = _tab.Statuses;
        await _tab.Save();

        Assert.Equal("Retired Unchanged", statuses);
        Assert.Equal([TeamQuestionState.Retired, TeamQuestionState.Published], (await ListItems()).Select(
            teamQuestion => teamQuestion.State));
    }

    [Theory]
    [InlineData("backend (1).csv", "Why?,,,Because", "Which of these locks expires?|How many nodes?")]
    [InlineData("renamed.csv", $"{Lease}B", "How many nodes?")]
    [InlineData("frontend.csv", "Why?,,,Because", "")]
    [InlineData("backend.csv", $"{Lease}\nHow many nodes?,,,3", "")]
    public async Task Rows_that_left_the_file_are_named(string fileName, string rows, string missing)
    {
        await _tab.Upload(Header + rows, fileName);

        var list = _tab.Panel.FindAll(".fold")
            .Where(fold => fold.TextContent.Contains("No longer in the file", StringComparison.Ordinal));
        var titles = list.SelectMany(fold => fold.QuerySelectorAll("li")).Select(item => item.TextContent);
        Assert.Equal(missing, string.Join('|', titles));
    }

    [Fact]
    public async Task An_undo_restores_updated_questions_with_their_approval_and_removes_new_ones()
    {
        await app.Services.GetRequiredService<TeamStore>().RequireApproval(_member.Id, _team, true, Cancel);
        var before = (await ListItems()).Select(teamQuestion => (teamQuestion.Question.Source, teamQuestion.State))
            .ToList();
        await _tab.Upload($"{Header}{Lease}A\nWhy?,,,Because\nHeading,,,Text");
        await _tab.Panel.Find("[aria-label='Add: Heading']").ChangeAsync(new ChangeEventArgs { Value = false });
        var added = await _tab.Save();
        var imported = (await ListItems()).Select(teamQuestion => teamQuestion.State).ToList();

        var message = await added!.Undo();

        Assert.Equal([TeamQuestionState.Draft, TeamQuestionState.Published, TeamQuestionState.Draft], imported);
        Assert.Equal(
            before, (await ListItems()).Select(teamQuestion => (teamQuestion.Question.Source, teamQuestion.State)));
        Assert.Equal("Import undone.", message);
    }

    [Fact]
    public async Task An_undo_retires_a_new_question_that_a_set_has()
    {
        var added = await _tab.Import($"{Header}Why?,,,Because");
        await CreateSet(added);

        await added.Undo();

        Assert.Equal(TeamQuestionState.Retired, Assert.Single((await ListItems()).Skip(2)).State);
    }

    [Fact]
    public async Task An_undo_is_refused_once_a_question_was_edited()
    {
        var added = await _tab.Import($"{Header}{Lease}A\nWhy?,,,Because");
        await AddKeys(index: 2, "points: 4");

        Assert.Contains("wasn't undone", await added.Undo(), StringComparison.Ordinal);
        Assert.Equal(["A mutex", "3", "Because"], (await ListItems()).Select(
            teamQuestion => teamQuestion.Question.RightAnswer.Plain));
    }

    [Fact]
    public async Task An_outdated_preview_overwrites_nothing()
    {
        await _tab.Upload($"{Header}{Lease}A");
        await AddKeys(index: 0, "points: 4");

        Assert.Null(await _tab.Save());
        Assert.Equal("A lease", (await ListItems())[0].Question.RightAnswer.Plain);

        await _tab.Save();

        var question = (await ListItems())[0].Question;
        Assert.Equal(("A mutex", 4), (question.RightAnswer.Plain, question.Points));
    }

    private async Task AddKeys(int index, string keys)
    {
        var before = (await ListItems())[index].Question;
        var source = before.Source.Insert("---\n".Length, $"{keys}\n");
        var after = app.Services.GetRequiredService<OwnQuestions>().Parse(before.Id, source).Question!;
        var questionStore = app.Services.GetRequiredService<TeamQuestionStore>();
        (await questionStore.Replace(_member.Id, _team, before.ContentHash, after, Cancel)).Succeeded();
    }

    private async Task<Guid> CreateSet(AddedImport import)
    {
        var sets = app.Services.GetRequiredService<QuestionSets>();
        var set = (await sets.Create(_member.Id, _team, "Screen", Cancel)).Succeeded();
        var parts = import.Questions.Select(question => new FixedPart(question.Id));
        var draft = new SetDefinition([new SetSection("Core", 1, 30, IsShuffled: false, [.. parts])], []);
        (await sets.Save(_member.Id, _team, set, "Screen", draft, Cancel)).Succeeded();
        return set;
    }

    private async Task<IEnumerable<string>> ListPrompts() =>
        (await ListItems()).Select(teamQuestion => teamQuestion.Question.Prompt.Plain);

    private async Task<IReadOnlyList<TeamQuestion>> ListItems() =>
        (await app.Services.GetRequiredService<TeamQuestionStore>().ListForTeam(_member.Id, _team, Cancel))!;
}

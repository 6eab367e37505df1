using System.Collections.Immutable;
using System.Text.Json;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Questions;
using Interview.Data.Tests.Shortcuts;
using Interview.Exchange;
using Interview.Questions;
using Interview.Web.Hiring.Sets;
using Interview.Web.Hiring.Sets.Files;
using Interview.Web.Hiring.Sets.Importing;
using Interview.Web.Hiring.TeamQuestions;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

/// <summary>Question sets as folders of Markdown.</summary>
[Collection(nameof(SharedSmallApps))]
public sealed class SetFolderTests(SmallApp app)
{
    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    private SetFolders Folders => app.Services.GetRequiredService<SetFolders>();

    private QuestionSets Sets => app.Services.GetRequiredService<QuestionSets>();

    private TeamQuestionStore QuestionStore => app.Services.GetRequiredService<TeamQuestionStore>();

    [Fact]
    public async Task A_set_comes_back_from_its_folder_as_it_was()
    {
        var (member, team, own, set) = await Team();
        var before = (await Sets.Find(member.Id, team, set, Cancel))!;
        var zip = (await Folders.Export(member.Id, team, set, Cancel))!;
        await Sets.Save(member.Id, team, set, "Something else", SetDefinition.Empty, Cancel);

        await Import(member, team, zip);

        Assert.Equal(set, Assert.Single((await Sets.ListForTeam(member.Id, team, Cancel))!).Id);
        var after = (await Sets.Find(member.Id, team, set, Cancel))!;
        Assert.Equal(before.Title, after.Title);
        Assert.Equal(JsonSerializer.Serialize(before.Draft), JsonSerializer.Serialize(after.Draft));
        Assert.Equal(own, Assert.Single((await QuestionStore.ListForTeam(member.Id, team, Cancel))!).Question.Id);
    }

    [Fact]
    public async Task A_file_uploaded_on_one_set_does_not_replace_another()
    {
        var (member, team, _, set) = await Team();
        var zip = (await Folders.Export(member.Id, team, set, Cancel))!;
        await Sets.Save(member.Id, team, set, "Edited", (await Sets.Find(member.Id, team, set, Cancel))!.Draft, Cancel);
        var open = await AddSet(member, team, "Open");

        await using var tab = new ImportTab(app.Services, member.Id, team, open);
        await tab.Upload(zip, "set.zip");

        Assert.Null(await tab.Save());
        Assert.StartsWith("This file is for “Edited”.", tab.Problems[1], StringComparison.Ordinal);
        Assert.Equal("Edited", (await Sets.Find(member.Id, team, set, Cancel))!.Title);
        Assert.StartsWith("Replaced the set", (await Import(member, team, zip, set)).Note, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_file_leaves_an_unrelated_set_with_its_title_alone(bool isOpen)
    {
        var (member, team, _, set) = await Team();
        var other = Guid.Parse((await member.CreatesTeam()).Split('/')[^1]);
        var unrelated = await AddSet(member, other, "Senior *backend* engineer");
        var zip = (await Folders.Export(member.Id, team, set, Cancel))!;

        var import = await Import(member, other, zip, isOpen ? unrelated : null);

        Assert.Equal(1, (await Sets.Find(member.Id, other, unrelated, Cancel))!.Draft.Questions);
        var added = Assert.Single((await Sets.ListForTeam(member.Id, other, Cancel))!, one => one.Id != unrelated);
        Assert.Equal($"/teams/{other}/sets/{added.Id}", import.AddedSetUrl);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_file_fills_the_empty_set_that_it_is_uploaded_in(bool isSameTeam)
    {
        var (member, team, _, set) = await Team();
        var target = isSameTeam ? team : Guid.Parse((await member.CreatesTeam()).Split('/')[^1]);
        var empty = (await Sets.Create(member.Id, target, NewSetForm.DefaultTitle, Cancel)).Succeeded();

        await Import(member, target, (await Folders.Export(member.Id, team, set, Cancel))!, empty);

        var filled = (await Sets.Find(member.Id, target, empty, Cancel))!;
        Assert.Equal(("Senior *backend* engineer", 5), (filled.Title, filled.Draft.Questions));
        Assert.Equal(isSameTeam ? 2 : 1, (await Sets.ListForTeam(member.Id, target, Cancel))!.Count);
    }

    [Fact]
    public async Task A_changed_file_is_a_new_draft_and_another_team_gets_a_question_of_its_own()
    {
        var (member, team, own, set) = await Team();
        var files = MarkdownFolder.Read(
            new MemoryStream((await Folders.Export(member.Id, team, set, Cancel))!), SetMarkdown.FileName).Files;
        var changed =
            files[SetMarkdown.GetPath(own)].Replace("arrives twice", "arrives late", StringComparison.Ordinal);
        var zip = Zip(files.SetItem(SetMarkdown.GetPath(own), changed));
        var other = Guid.Parse((await member.CreatesTeam()).Split('/')[^1]);

        await Import(member, team, zip);
        await Import(member, other, zip);
        await Import(member, other, zip);

        var here = Assert.Single((await QuestionStore.ListForTeam(member.Id, team, Cancel))!);
        Assert.Equal((own, "A refund arrives late"), (here.Question.Id, here.Question.Title));
        var there = Assert.Single((await QuestionStore.ListForTeam(member.Id, other, Cancel))!);
        Assert.NotEqual(own, there.Question.Id);
        var copy = Assert.Single((await Sets.ListForTeam(member.Id, other, Cancel))!);
        var draft = (await Sets.Find(member.Id, other, copy.Id, Cancel))!.Draft;
        Assert.Equal(new FixedPart(there.Question.Id), draft.Sections[0].Parts[0]);
        Assert.Equal([there.Question.Id, "replication/claim"], draft.Apart[0].AsEnumerable());
    }

    [Fact]
    public async Task A_copied_file_that_kept_the_id_does_not_replace_its_original()
    {
        var (member, team, own, set) = await Team();
        var files = MarkdownFolder.Read(
            new MemoryStream((await Folders.Export(member.Id, team, set, Cancel))!), SetMarkdown.FileName).Files;
        var copy = files[SetMarkdown.GetPath(own)].Replace("arrives twice", "is lost", StringComparison.Ordinal);

        await Import(member, team, Zip(files.Add("questions/copy.md", copy)));

        var questions = (await QuestionStore.ListForTeam(member.Id, team, Cancel))!.Select(
            teamQuestion => teamQuestion.Question).ToList();
        Assert.Equal(2, questions.Count);
        Assert.Equal("A refund arrives twice", questions.Single(question => question.Id == own).Title);
    }

    [Fact]
    public async Task What_cannot_be_read_is_named_with_its_file_and_nothing_is_saved()
    {
        var member = await Member.Register(app);
        var address = await member.CreatesTeam();
        var zip = Zip(
        [
            new("set.md", "# Senior\n\n## Core\n\nHalf an hour\n"),
            new("questions/own/new.md", "How long is it?\n"),
        ]);

        await using var tab = new ImportTab(app.Services, member.Id, Guid.Parse(address.Split('/')[^1]));
        await tab.Upload(zip, "set.zip");

        Assert.Null(await tab.Save());
        Assert.Matches("(?s)set.md, line 5: .*No question was found in questions/own/new.md", tab.Preview);
        Assert.Empty((await Sets.ListForTeam(member.Id, Guid.Parse(address.Split('/')[^1]), Cancel))!);
    }

    [Theory]
    [InlineData("questions/new.md")]
    [InlineData("new.md")]
    public async Task A_new_question_in_another_place_is_told_its_folder(string path)
    {
        var (member, team, _, _) = await Team();
        var zip = Zip(
            [new("set.md", $"# Senior\n\n## Core\n\n- [New]({path})\n"), new(path, TeamQuestionText.Example)]);

        await using var tab = new ImportTab(app.Services, member.Id, team);
        await tab.Upload(zip, "set.zip");

        Assert.Contains(
            "set.md, line 5: Put your own question in the folder questions/own,", tab.Preview,
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_page_hands_out_the_folder_and_another_one_takes_it()
    {
        var (member, team, _, set) = await Team();
        var zip = await member.Browser.GetByteArrayAsync(
            new Uri($"/teams/{team}/sets/{set}/folder.zip", UriKind.Relative), Cancel);

        await using var tab = new ImportTab(app.Services, member.Id, team);
        await tab.Upload(zip, "set.zip");

        Assert.Contains("Its rows stay the same.", tab.Preview, StringComparison.Ordinal);
        Assert.Equal("Unchanged", tab.Statuses);
    }

    [Fact]
    public async Task An_older_file_names_what_would_go_and_can_be_undone()
    {
        var (member, team, own, set) = await Team();
        var zip = (await Folders.Export(member.Id, team, set, Cancel))!;
        await AddRowAndEdit(member, team, own, set);
        await using var tab = new ImportTab(app.Services, member.Id, team);

        await tab.Upload(zip, "set.zip");
        var preview = tab.Preview;
        var import = await tab.Save();
        var replaced = await Describe();
        await import!.Undo();

        Assert.Contains("Removed from Extra: ", preview, StringComparison.Ordinal);
        Assert.Contains("Removed: Written later.", preview, StringComparison.Ordinal);
        Assert.Equal(("Senior *backend* engineer", 2, false), replaced);
        Assert.Equal(("Newer", 3, true), await Describe());

        async Task<(string Title, int Sections, bool HasEdit)> Describe()
        {
            var stored = (await Sets.Find(member.Id, team, set, Cancel))!;
            var source = (await QuestionStore.Find(member.Id, team, own, Cancel))!.LatestSource;
            return (stored.Title, stored.Draft.Sections.Length, source.Contains("later.", StringComparison.Ordinal));
        }
    }

    [Fact]
    public async Task Undo_removes_a_set_that_its_file_added_along_with_its_questions()
    {
        var (member, team, _, set) = await Team();
        var other = Guid.Parse((await member.CreatesTeam()).Split('/')[^1]);
        await using var tab = new ImportTab(app.Services, member.Id, other);
        await tab.Upload((await Folders.Export(member.Id, team, set, Cancel))!, "set.zip");

        Assert.Equal("Import undone.", await (await tab.Save())!.Undo());

        Assert.Empty((await Sets.ListForTeam(member.Id, other, Cancel))!);
        Assert.Empty((await QuestionStore.ListForTeam(member.Id, other, Cancel))!);
    }

    [Fact]
    public async Task A_retired_question_is_not_downloaded_and_an_older_file_does_not_bring_it_back()
    {
        var (member, team, own, set) = await Team();
        var files = await Download(member, team, set);
        var question = (await QuestionStore.Find(member.Id, team, own, Cancel))!.Question;
        await app.Services.GetRequiredService<TeamQuestionBatches>().Retire(member.Id, team, [question], Cancel);

        var later = await Download(member, team, set);
        await Import(member, team, Zip(files.SetItem(SetMarkdown.GetPath(own), $"{question.Source}\nEdited.\n")));

        Assert.Equal([SetMarkdown.FileName], later.Keys);
        Assert.DoesNotContain(own, later[SetMarkdown.FileName], StringComparison.Ordinal);
        Assert.Equal(TeamQuestionState.Retired, Assert.Single(
            (await QuestionStore.ListForTeam(member.Id, team, Cancel))!).State);
    }

    [Fact]
    public async Task A_file_does_not_replace_an_edit_that_was_made_after_its_preview()
    {
        var (member, team, own, set) = await Team();
        var zip = (await Folders.Export(member.Id, team, set, Cancel))!;
        await using var tab = new ImportTab(app.Services, member.Id, team);
        await tab.Upload(zip, "set.zip");

        await AddRowAndEdit(member, team, own, set);

        Assert.Null(await tab.Save());
        Assert.StartsWith("Someone changed the set", tab.Problems[1], StringComparison.Ordinal);
        Assert.Contains("Removed from Extra: ", tab.Preview, StringComparison.Ordinal);
        Assert.Equal("Newer", (await Sets.Find(member.Id, team, set, Cancel))!.Title);
    }

    [Fact]
    public void A_draw_whose_total_does_not_divide_evenly_is_written_as_that_total()
    {
        var draw = new DrawnPart(3, "replication", 1, 5) { Points = 10.0 / 3, Minutes = 1 };
        var set = new SetDefinition([new SetSection("Core", 1, 30, IsShuffled: false, [draw])], []);
        var labels = new SetPartLabels(app.Services.GetRequiredService<QuestionBank>(), []);

        var text = new SetMarkdown(null, "Senior", set).Serialize(labels);

        Assert.Matches(@"1 point each\n\n.*; 10 points in all; 1 minute\n", text);
        Assert.Equal(draw, SetMarkdownParser.Parse(text).Set!.Set.Sections[0].Parts[0]);
    }

    private static byte[] Zip(IEnumerable<KeyValuePair<string, string>> files)
    {
        using var zip = new MemoryStream();
        MarkdownFolder.Write(files, zip);
        return zip.ToArray();
    }

    private async Task<AddedImport> Import(Member member, Guid team, byte[] zip, Guid? openSet = null)
    {
        await using var tab = new ImportTab(app.Services, member.Id, team, openSet);
        await tab.Upload(zip, "set.zip");
        return await tab.Save() ?? throw new InvalidOperationException(tab.Preview);
    }

    private async Task<ImmutableSortedDictionary<string, string>> Download(Member member, Guid team, Guid set) =>
        MarkdownFolder.Read(new MemoryStream((await Folders.Export(member.Id, team, set, Cancel))!), "set.md").Files;

    private async Task<Guid> AddSet(Member member, Guid team, string title)
    {
        var section = new SetSection("Core", 1, 5, IsShuffled: false, [new FixedPart("replication/claim")]);
        var draft = new SetDraft(title, new SetDefinition([section], []));
        return (await app.Services.GetRequiredService<SetImports>().Save(member.Id, team, draft, Cancel)).Succeeded();
    }

    private async Task AddRowAndEdit(Member member, Guid team, string own, Guid set)
    {
        var draft = (await Sets.Find(member.Id, team, set, Cancel))!.Draft;
        var extra = new SetSection("Extra", 1, 5, IsShuffled: false, [new FixedPart("replication/claim")]);
        await Sets.Save(member.Id, team, set, "Newer", draft with { Sections = draft.Sections.Add(extra) }, Cancel);
        var text = TeamQuestionText.WithId(own, $"{TeamQuestionText.Example}\n\nWritten later.\n");
        var edited = app.Services.GetRequiredService<OwnQuestions>().Parse(own, text).Question!;
        (await QuestionStore.Save(member.Id, team, edited, Cancel)).Succeeded();
    }

    /// <summary>A team with a question of its own, and a set that has one of everything.</summary>
    private async Task<(Member Member, Guid Team, string Own, Guid Set)> Team()
    {
        var member = await Member.Register(app);
        var team = Guid.Parse((await member.CreatesTeam()).Split('/')[^1]);
        var texts = app.Services.GetRequiredService<OwnQuestions>();
        var own = texts.NewIds().First();
        var question = texts.Parse(own, TeamQuestionText.WithId(own, TeamQuestionText.Example)).Question!;
        (await QuestionStore.Save(member.Id, team, question, Cancel)).Succeeded();
        var draft = new SetDefinition(
            [
                new SetSection("Core [1] #a", 2.5, 30, IsShuffled: true, [
                    new FixedPart(own),
                    new FixedPart("replication/overlap"),
                    new DrawnPart(2, "replication", 2, 4, "single-choice"),
                ]),
                new SetSection("", 1, 10, IsShuffled: false, [new DrawnPart(1, "replication/quorum", 1, 5)]),
            ],
            [[own, "replication/claim"]]);
        var set = (await Sets.Create(member.Id, team, "Senior", Cancel)).Succeeded();
        (await Sets.Save(member.Id, team, set, "Senior *backend* engineer", draft, Cancel)).Succeeded();
        return (member, team, own, set);
    }
}

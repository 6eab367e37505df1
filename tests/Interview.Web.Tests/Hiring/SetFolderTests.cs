using System.Text.Json;
using Bunit;
using Interview.Data.Questions;
using Interview.Data.Teams;
using Interview.Data.Teams.Items;
using Interview.Data.Teams.Sets;
using Interview.Data.Tests.Shortcuts;
using Interview.Exchange;
using Interview.Web.Hiring.Sets.Files;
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

    private TeamItems Items => app.Services.GetRequiredService<TeamItems>();

    [Fact]
    public async Task A_set_comes_back_from_its_folder_as_it_was()
    {
        var (member, team, own, set) = await Team();
        var before = (await Sets.Find(member.Id, team, set, Cancel))!;
        var zip = (await Folders.Export(member.Id, team, set, Cancel))!;
        await Sets.Save(member.Id, team, set, "Something else", SetDefinition.Empty, Cancel);

        var read = await Import(member, team, zip);

        Assert.Empty(read.Problems);
        Assert.Equal(set, read.Set);
        var after = (await Sets.Find(member.Id, team, set, Cancel))!;
        Assert.Equal(before.Title, after.Title);
        Assert.Equal(JsonSerializer.Serialize(before.Draft), JsonSerializer.Serialize(after.Draft));
        Assert.Equal(own, Assert.Single((await Items.ListForTeam(member.Id, team, Cancel))!).Question.Id);
    }

    [Fact]
    public async Task A_file_uploaded_on_one_set_does_not_replace_another()
    {
        var (member, team, _, set) = await Team();
        var zip = (await Folders.Export(member.Id, team, set, Cancel))!;
        await Sets.Save(member.Id, team, set, "Edited", (await Sets.Find(member.Id, team, set, Cancel))!.Draft, Cancel);
        var open = (await Sets.Create(member.Id, team, "Open", Cancel)).Value;

        var refused = await Import(member, team, zip, open);

        Assert.StartsWith("This file is for “Edited”.", Assert.Single(refused.Problems), StringComparison.Ordinal);
        Assert.Equal("Edited", (await Sets.Find(member.Id, team, set, Cancel))!.Title);
        Assert.Equal(set, (await Import(member, team, zip, set)).Set);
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

        Assert.Empty((await Import(member, team, zip)).Problems);
        var copy = await Import(member, other, zip);

        var here = Assert.Single((await Items.ListForTeam(member.Id, team, Cancel))!);
        Assert.Equal((own, "A refund arrives late"), (here.Question.Id, here.Question.Title));
        var there = Assert.Single((await Items.ListForTeam(member.Id, other, Cancel))!);
        Assert.NotEqual(own, there.Question.Id);
        Assert.NotEqual(set, copy.Set);
        var draft = (await Sets.Find(member.Id, other, copy.Set!.Value, Cancel))!.Draft;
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

        var questions = (await Items.ListForTeam(member.Id, team, Cancel))!.Select(item => item.Question).ToList();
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

        Assert.Collection(
            tab.Problems,
            outcome => Assert.Equal("Nothing was imported.", outcome),
            set => Assert.StartsWith("set.md, line 5: ", set, StringComparison.Ordinal),
            question => Assert.StartsWith("questions/own/new.md: ", question, StringComparison.Ordinal));
        Assert.Empty((await Sets.ListForTeam(member.Id, Guid.Parse(address.Split('/')[^1]), Cancel))!);
    }

    [Theory]
    [InlineData("questions/new.md")]
    [InlineData("new.md")]
    public async Task A_new_question_in_another_place_is_told_its_folder(string path)
    {
        var (member, team, _, _) = await Team();
        var zip = Zip([new("set.md", $"# Senior\n\n## Core\n\n- [New]({path})\n"), new(path, ItemText.Example)]);

        var read = await Import(member, team, zip);

        Assert.StartsWith(
            "set.md, line 5: Put your own question in the folder questions/own,",
            Assert.Single(read.Problems),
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

        Assert.Equal($"/teams/{team}/sets/{set}", tab.Path);
    }

    [Theory]
    [InlineData("Cancel", "Newer")]
    [InlineData("Replace", "Senior *backend* engineer")]
    public async Task An_older_file_names_what_would_go_and_waits_for_a_choice(string choice, string title)
    {
        var (member, team, own, set) = await Team();
        var zip = (await Folders.Export(member.Id, team, set, Cancel))!;
        await AddRowAndEdit(member, team, own, set);
        await using var tab = new ImportTab(app.Services, member.Id, team);

        var upload = tab.Upload(zip, "set.zip");
        var preview = tab.Dialogs.WaitForElement(".mud-dialog").TextContent;
        Assert.Equal("Newer", (await Sets.Find(member.Id, team, set, Cancel))!.Title);
        await tab.ClickInDialog(choice);
        await upload;

        Assert.Contains("Removed from Extra: ", preview, StringComparison.Ordinal);
        Assert.Contains("Removed: Written later.", preview, StringComparison.Ordinal);
        Assert.Equal(title, (await Sets.Find(member.Id, team, set, Cancel))!.Title);
        var source = (await Items.Find(member.Id, team, own, Cancel))!.LatestSource;
        Assert.Equal(choice == "Cancel", source.Contains("Written later.", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_file_does_not_replace_an_edit_that_was_made_after_its_preview()
    {
        var (member, team, own, set) = await Team();
        var zip = (await Folders.Export(member.Id, team, set, Cancel))!;
        await Sets.Save(member.Id, team, set, "Renamed", SetDefinition.Empty, Cancel);
        await using var tab = new ImportTab(app.Services, member.Id, team);
        var upload = tab.Upload(zip, "set.zip");
        tab.Dialogs.WaitForElement(".mud-dialog");

        await AddRowAndEdit(member, team, own, set);
        await tab.ClickInDialog("Replace");
        await upload;

        Assert.Contains("changed since", tab.Problems[1], StringComparison.Ordinal);
        Assert.Equal("Newer", (await Sets.Find(member.Id, team, set, Cancel))!.Title);
    }

    private static byte[] Zip(IEnumerable<KeyValuePair<string, string>> files)
    {
        using var zip = new MemoryStream();
        MarkdownFolder.Write(files, zip);
        return zip.ToArray();
    }

    private Task<FolderImportResult> Import(Member member, Guid team, byte[] zip, Guid? openSet = null) =>
        Folders.Import(member.Id, team, zip, openSet, confirm: _ => Task.FromResult(true), Cancel);

    private async Task AddRowAndEdit(Member member, Guid team, string own, Guid set)
    {
        var draft = (await Sets.Find(member.Id, team, set, Cancel))!.Draft;
        var extra = new SetSection("Extra", 1, 5, IsShuffled: false, [new FixedPart("replication/claim")]);
        await Sets.Save(member.Id, team, set, "Newer", draft with { Sections = draft.Sections.Add(extra) }, Cancel);
        var text = ItemText.WithId(own, $"{ItemText.Example}\n\nWritten later.\n");
        var edited = app.Services.GetRequiredService<OwnQuestions>().Parse(own, text).Question!;
        Assert.Equal(TeamOutcome.Succeeded, await Items.Save(member.Id, team, edited, Cancel));
    }

    /// <summary>A team with a question of its own, and a set that has one of everything.</summary>
    private async Task<(Member Member, Guid Team, string Own, Guid Set)> Team()
    {
        var member = await Member.Register(app);
        var team = Guid.Parse((await member.CreatesTeam()).Split('/')[^1]);
        var texts = app.Services.GetRequiredService<OwnQuestions>();
        var own = texts.NewIds().First();
        var question = texts.Parse(own, ItemText.WithId(own, ItemText.Example)).Question!;
        Assert.Equal(TeamOutcome.Succeeded, await Items.Save(member.Id, team, question, Cancel));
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
        var set = (await Sets.Create(member.Id, team, "Senior", Cancel)).Value;
        Assert.Equal(
            TeamOutcome.Succeeded, await Sets.Save(member.Id, team, set, "Senior *backend* engineer", draft, Cancel));
        return (member, team, own, set);
    }
}

using Bunit;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Questions.Kinds;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

/// <summary>Correcting questions in the preview of an import.</summary>
[Collection(nameof(SharedSmallApps))]
public sealed class ImportFixTests(SmallApp app)
{
    private const string Sessions = "Question,A,B,Answer\nWhich store keeps our sessions?,Redis,A cookie,";

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_question_without_a_key_is_held_until_an_option_is_clicked()
    {
        await using var tab = await Open();
        await tab.Paste(
            "1. Which survives?\nA) A cache\nB) A log\n\n2. Which keeps order?\nA) A partition\nB) A topic");

        await tab.Click("A log");
        var import = await tab.Save();

        var question = Assert.IsAssignableFrom<ChoiceQuestion>(Assert.Single(import!.Questions));
        Assert.Equal([false, true], question.Options.Select(option => option.IsRight));
        Assert.Equal("1 question is held back under Paste or upload.", import.Note);
    }

    [Fact]
    public async Task A_sentence_becomes_the_answer_of_each_question_like_it()
    {
        await using var tab = await Open();
        await tab.Paste("1. Describe a lease. It ends.\n2. Describe a lock. It stays.\n3. A node dies. What now?");

        await tab.Click("It ends.");
        await tab.Click("Make it the answer");
        await tab.Click("Do this for all (1 more)");

        Assert.Equal(
            ["Describe a lease.|It ends.", "Describe a lock.|It stays.", "A node dies. What now?|"],
            (await tab.Save())!.Questions.Select(question => $"{question.Prompt.Plain}|{question.RightAnswer.Plain}"));
    }

    [Fact]
    public async Task A_split_can_be_repeated_and_undone()
    {
        await using var tab = await Open();
        await tab.Paste("Question,Topic\n\"Why lock?\nWhy log?\nWhy shard?\nWhy queue?\",Basics");

        await tab.Click("Why log?");
        await tab.Click("Split here");
        await tab.Click("Do this for all (1 more)");
        var prompts = tab.Panel.FindAll(".import-prompt").Select(prompt => prompt.TextContent.Trim()).ToList();
        await tab.Click("Undo");

        Assert.Equal(["Why lock?", "Why log?", "Why shard?", "Why queue?"], prompts);
        Assert.Single(tab.Panel.FindAll(".import-card[data-held]"));
    }

    [Fact]
    public async Task A_clicked_key_survives_an_edit_to_another_question()
    {
        const string First = "1. Which survives?\nA) A cache\nB) A log\n\n";
        await using var tab = await Open();
        await tab.Paste(First);
        await tab.Click("A log");

        await tab.Paste($"{First}2. Why lock?");

        Assert.Equal(2, (await tab.Save())!.Questions.Length);
    }

    [Theory]
    [InlineData("Only this set", 2, "Redis")]
    [InlineData("Change all sets", 1, "A cookie")]
    public async Task An_upload_into_one_set_asks_before_it_changes_another(string choice, int count, string key)
    {
        var member = await Member.Register(app);
        var team = Guid.Parse((await member.CreatesTeam()).Split('/')[^1]);
        await using var first = new ImportTab(app.Services, member.Id, team);
        var shared = (await first.Import($"{Sessions}A")).Questions[0].Id;
        var draft = new SetDefinition([new SetSection("All", 1, 5, IsShuffled: false, [new FixedPart(shared)])], []);
        await app.Services.GetRequiredService<SetImports>().Save(member.Id, team, new SetDraft("First", draft), Cancel);
        await using var second = new ImportTab(app.Services, member.Id, team, set: Guid.NewGuid());

        await second.Upload($"{Sessions}B");
        var preview = second.Preview;
        var unchosen = await second.Save();
        await second.Click(choice);
        await second.Save();

        Assert.Contains("This question is also in “First”.", preview, StringComparison.Ordinal);
        Assert.Empty(unchosen!.Questions);
        var teamQuestions =
            (await app.Services.GetRequiredService<TeamQuestionStore>().ListForTeam(member.Id, team, Cancel))!;
        Assert.Equal(
            (count, key),
            (teamQuestions.Count, teamQuestions.Single(
                teamQuestion => teamQuestion.Question.Id == shared).Question.RightAnswer.Plain));
    }

    private async Task<ImportTab> Open()
    {
        var member = await Member.Register(app);
        return new ImportTab(app.Services, member.Id, Guid.Parse((await member.CreatesTeam()).Split('/')[^1]));
    }
}

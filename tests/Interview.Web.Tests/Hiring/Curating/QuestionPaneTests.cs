using Bunit;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions.Kinds.Numeric;
using Interview.Web.Hiring.TeamQuestions;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring.Curating;

[Collection(nameof(SharedSmallApps))]
public sealed class QuestionPaneTests(SmallApp app)
{
    private const string Own = "Which lock expires?\n- [ ] A mutex\n- [x] A lease";

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_generated_title_follows_the_prompt_and_typing_is_one_entry_in_the_history()
    {
        await using var set = await Workspace.Open(app, Own);

        await set.Fill("Question", "Which lock times");
        await set.Fill("Question", "Which lock times out?");

        await set.Expect(".set-row b", "Which lock times out?");
        Assert.Equal(2, (await set.LoadOnlyItem()).Events.Length); // the first has the text before the typing
    }

    [Fact]
    public async Task A_removed_option_comes_back_in_its_place_with_Undo()
    {
        await using var set = await Workspace.Open(app, $"{Own}\n- [ ] A latch");

        await set.Press("Remove option 2");
        await set.Press("Undo");

        await set.Expect(".save-status", "Saved");
        await set.Page.WaitForAssertionAsync(() => Assert.Empty(set.Page.FindAll(".pane-notices .callout")));
        Assert.Contains("- [ ] A mutex\n- [x] A lease\n- [ ] A latch", await LoadText(set), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("A flag", "A latch"), InlineData("A latch", "A flag")]
    public async Task Each_of_two_removed_options_has_its_own_Undo(string first, string second)
    {
        await using var set = await Workspace.Open(app, $"{Own}\n- [ ] A latch\n- [ ] A flag");
        await set.Press("Remove option 3");
        await set.Press("Remove option 3");

        await set.Undo(first);
        await set.Undo(second);

        await set.Expect(".save-status", "Saved");
        Assert.Contains("- [x] A lease\n- [ ] A latch\n- [ ] A flag", await LoadText(set), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_removed_option_comes_back_after_another_row_was_opened(bool returns)
    {
        await using var set = await Workspace.Open(app, $"{Own}\n- [ ] A latch", "replication/overlap");
        await set.Press("Remove option 3");
        await set.Press("Next question");
        if (returns)
        {
            await set.Press("Previous question");
            await set.Fill("Option 1", "A spinlock");
        }

        await set.Press("Undo");

        await set.Page.WaitForElementAsync("[aria-label='Remove option 3']");
        await set.Expect(".save-status", "Saved");
        Assert.Contains(
            $"- [ ] {(returns ? "A spinlock" : "A mutex")}\n- [x] A lease\n- [ ] A latch",
            await LoadText(set),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Remove option 1", 2)]
    [InlineData("Undo", 4)]
    public async Task After_a_click_the_page_says_Saved_only_once_the_edit_is_stored(string button, int options)
    {
        await using var set = await Workspace.Open(app, $"{Own}\n- [ ] A latch\n- [ ] A flag");
        await set.Press("Remove option 4");
        await set.Expect(".save-status", "Saved");

        Task click;
        using (await set.HoldSaves())
        {
            click = set.Press(button);
            await set.Page.WaitForStateAsync(() => set.Page.FindAll(".option-line").Count == options);
            Assert.Empty(await set.Page.InvokeAsync(() => set.Page.Find(".save-status").TextContent));
        }

        await set.Expect(".save-status", "Saved");
        Assert.Equal(options, (await LoadText(set)).Split('\n').Count(line => line is ['-', ' ', '[', ..]));
        await click;
    }

    [Fact]
    public async Task The_history_shows_the_text_before_an_edit_and_restores_it()
    {
        await using var set = await Workspace.Open(app, Own);
        await set.Fill("Question", "Oops");
        await set.Press("More for this question");
        await set.OpenDialog("History and comments");

        await set.Expect(".item-history li:last-child pre", "Which lock expires?");
        await set.CloseDialog("Restore");

        await set.Expect(".question-text .rendered", "Which lock expires?");
        Assert.Equal("Which lock expires?", (await set.LoadOnlyItem()).Question.Prompt.Plain);
    }

    [Theory]
    [InlineData("Only this set", "Which lock expires?")]
    [InlineData("Change all three", "Mine?")]
    public async Task The_first_edit_of_a_shared_question_asks_which_sets_it_is_for(string choice, string inOthers)
    {
        await using var original = await Workspace.Open(app, Own);
        var (user, shared) = (original.Member.Id, (await original.LoadOnlyItem()).Question.Id);
        await app.Services.GetRequiredService<SetLifecycle>().Duplicate(user, original.Team, original.Set, Cancel);
        await app.Services.GetRequiredService<SetLifecycle>().Duplicate(user, original.Team, original.Set, Cancel);
        await using var set = original.OpenAgain();

        await set.Fill("Question", "Mine");
        await set.Expect(".pane-notices", "Only this set, or all three?");
        Assert.Equal("Which lock expires?", await LoadPrompt(shared));
        await set.Press(choice);
        await set.Expect(".set-row b", "Mine");
        await set.Fill("Question", "Mine?");

        Assert.Equal("Mine?", await LoadPrompt(((FixedPart)(await set.LoadSet()).Sections[0].Parts[0]).Question));
        Assert.Equal(inOthers, await LoadPrompt(shared));

        async Task<string> LoadPrompt(string id) => (await app.Services.GetRequiredService<TeamQuestionStore>()
            .Find(user, set.Team, id, Cancel))!.Question.Prompt.Plain;
    }

    [Fact]
    public async Task Restoring_a_shared_question_asks_which_sets_it_is_for()
    {
        await using var original = await Workspace.Open(app, Own);
        await original.Fill("Question", "Oops");
        await app.Services.GetRequiredService<SetLifecycle>()
            .Duplicate(original.Member.Id, original.Team, original.Set, Cancel);
        await using var set = original.OpenAgain();
        await set.Press("More for this question");
        await set.OpenDialog("History and comments");

        await set.CloseDialog("Restore");

        await set.Expect(".pane-notices", "Only this set, or both?");
        Assert.Equal("Oops", (await set.LoadOnlyItem()).Question.Prompt.Plain);
    }

    [Fact]
    public async Task A_draft_that_was_held_in_another_set_is_not_saved_unasked()
    {
        await using var set = await Workspace.Open(app, Own);
        var basis = set.Page.Find("[name=basis]").GetAttribute("value")!.Split(' ')[0];

        await set.Change("[name=basis]", $"{basis} {Guid.NewGuid()}");
        await set.Fill("Question", "Meant for the other set?");

        await set.Expect(".pane-notices", "you began this edit elsewhere");
        Assert.Equal("Which lock expires?", (await set.LoadOnlyItem()).Question.Prompt.Plain);
    }

    [Fact]
    public async Task A_written_question_that_becomes_a_number_keeps_its_answer_but_not_its_points()
    {
        await using var set = await Workspace.Open(app, "How many a day?\n\n## Model answer\n\n4,320,000");
        await set.Fill($"points-{(await set.LoadOnlyItem()).Question.Id}", "4", ".set-rows");

        await set.Change(".question-settings select", "numeric");
        await set.Change(".question-pane", "");

        Assert.Equal(4_320_000, Assert.IsType<NumericQuestion>((await set.LoadOnlyItem()).Question).Answer.Value);
        Assert.Equal(1, (await set.LoadSet()).Sections[0].Parts[0].Points);
    }

    [Fact]
    public async Task The_fields_and_the_Markdown_follow_each_other_and_keep_what_has_no_field()
    {
        await using var set = await Workspace.Open(
            app, $"{TeamQuestionText.Example}\n## Hints\n\n1. Think of retries.\n");

        await set.Fill("Title", "Kafka: lag");
        await set.Fill("Topic", "Payments");
        await set.Press("More for this question");
        await set.Press("Edit as Markdown");
        var text = set.Page.Find("[name=text]").GetAttribute("value")!;
        await set.Fill("text", text.Replace("level: 3", "level: 5", StringComparison.Ordinal));

        var saved = (await set.LoadOnlyItem()).Question;
        Assert.Equal(
            ("Kafka: lag", "Payments", 5, "Think of retries."),
            (saved.Title, saved.TeamTopic, saved.Level, saved.Hints[0].Plain));
    }

    [Fact]
    public async Task An_incomplete_edit_is_kept_and_blocks_inviting_until_it_is_discarded()
    {
        await using var set = await Workspace.Open(app, Own);
        var sets = app.Services.GetRequiredService<QuestionSets>();

        await set.Press("Remove option 2");
        await using var reloaded = set.OpenAgain();
        await reloaded.Expect(".set-rows", "Incomplete");
        await reloaded.Expect(".pane-notices", "Write at least two options.");
        Assert.Null((await sets.Publish(set.Member.Id, set.Team, set.Set, Cancel))!.Version);

        await reloaded.Press("Discard this edit");
        Assert.Equal(1, (await sets.Publish(set.Member.Id, set.Team, set.Set, Cancel))!.Version);
    }

    [Fact]
    public async Task An_edit_to_a_question_that_was_retired_is_kept_and_saved_once_it_is_available()
    {
        await using var set = await Workspace.Open(app, Own);
        await Retire(set);

        await set.Fill("Question", "Mine?");

        await set.Expect(".pane-notices", "Not saved: this question was retired.");
        await set.Expect(".question-text .rendered", "Mine?");
        Assert.Empty(set.Page.Find(".save-status").TextContent);
        await set.Press("Make it available");
        await set.Expect(".save-status", "Saved");
        var teamQuestion = await set.LoadOnlyItem();
        Assert.Equal((TeamQuestionState.Published, "Mine?"), (teamQuestion.State, teamQuestion.Question.Prompt.Plain));
    }

    [Fact]
    public async Task Another_row_can_be_selected_after_an_edit_to_a_retired_question()
    {
        await using var set = await Workspace.Open(app, Own, "replication/overlap");
        await Retire(set);
        await set.Fill("Question", "Mine?");

        await set.Press("Next question");

        await set.Expect(".set-row[data-selected] b", "What W+R>N guarantees");
    }

    [Fact]
    public async Task With_approval_an_edit_needs_a_second_person()
    {
        await using var before = await Workspace.Open(app, Own);
        await app.Services.GetRequiredService<TeamStore>()
            .RequireApproval(before.Member.Id, before.Team, isWanted: true, Cancel);
        await using var author = before.OpenAgain();

        await author.Fill("Question", "Which lock times out?");
        await author.Expect(".set-rows", "Needs approval");
        await author.Click("#state ~ button:last-child");
        Assert.DoesNotContain("Approve", author.Page.Find(".pane-body").TextContent, StringComparison.Ordinal);
        var colleague = await author.Member.Invites($"/teams/{author.Team}", TeamRole.Reviewer);
        await using var reviewer = author.OpenAgain(colleague);
        await reviewer.OpenDialog("Send back…");
        await reviewer.Change("[name=comment]", "Clear.");
        await reviewer.Click(".mud-dialog-actions button:last-child");

        await reviewer.Page.WaitForAssertionAsync(() => Assert.Empty(reviewer.Page.FindAll(".set-row .warn")));
        var teamQuestion = await author.LoadOnlyItem();
        Assert.Equal(TeamQuestionState.Published, teamQuestion.State);
        Assert.Contains(teamQuestion.Events, step => step.Comment == "Clear.");
    }

    [Fact]
    public async Task A_copy_takes_the_public_questions_row()
    {
        await using var set = await Workspace.Open(app, "replication/overlap");
        await set.Fill("points-replication/overlap", "2", ".set-rows");

        await set.Press("Make it ours");

        await set.Expect(".pane-notices", "Candidates can look up this text");
        var copy = new FixedPart((await set.LoadOnlyItem()).Question.Id) { CopyOf = "replication/overlap", Points = 2 };
        Assert.Equal(copy, Assert.Single((await set.LoadSet()).Sections[0].Parts));
    }

    private static async Task<string> LoadText(Workspace set) => (await set.LoadOnlyItem()).LatestSource;

    private async Task Retire(Workspace set)
    {
        var question = (await set.LoadOnlyItem()).Question;
        var batches = app.Services.GetRequiredService<TeamQuestionBatches>();
        (await batches.Retire(set.Member.Id, set.Team, [question], Cancel)).Succeeded();
    }
}

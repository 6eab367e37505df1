using Bunit;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Hiring.Curating;

/// <summary>Two pages edit the same question.</summary>
[Collection(nameof(SharedSmallApps))]
public sealed class ConcurrentEditTests(SmallApp app)
{
    private const string Own = "Which lock expires?\n- [ ] A mutex\n- [x] A lease";

    [Theory]
    [InlineData("Question", "Theirs?", "Theirs?\n\n- [ ] A mutex\n- [x] Mine")]
    [InlineData("Explanation", "Theirs.", "- [x] Mine\n\n## Why\n\nTheirs.")]
    public async Task Edits_to_different_fields_both_survive(string field, string text, string merged)
    {
        await using var mine = await Workspace.Open(app, Own);
        await using var theirs = mine.OpenAgain();

        await theirs.Fill(field, text);
        await mine.Fill("Option 2", "Mine");
        Assert.Contains(merged, await LoadText(mine), StringComparison.Ordinal);

        await theirs.Fill("Title", "Locks");
        Assert.Contains(merged, await LoadText(mine), StringComparison.Ordinal);
        Assert.Equal("Locks", (await mine.LoadOnlyItem()).Question.Title);
    }

    [Fact]
    public async Task Edits_to_two_options_are_a_conflict()
    {
        await using var mine = await Workspace.Open(app, Own);
        await using var theirs = mine.OpenAgain();

        await theirs.Fill("Option 1", "Theirs");
        await mine.Fill("Option 2", "Mine");

        await mine.Expect(".pane-notices", "Not saved");
        Assert.Contains("- [ ] Theirs\n- [x] A lease", await LoadText(mine), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Option 2", "Theirs", "Mine?\n\n- [ ] A mutex\n- [x] Theirs")]
    [InlineData("Explanation", "Theirs.", "Mine?\n\n- [ ] A mutex\n- [x] A lease\n\n## Why\n\nTheirs.")]
    public async Task Keeping_mine_keeps_what_a_colleague_wrote_in_other_fields(string field, string text, string kept)
    {
        await using var mine = await Workspace.Open(app, Own);
        await using var theirs = mine.OpenAgain();
        await theirs.Fill("Question", "Theirs?");
        await theirs.Fill(field, text);
        await mine.Fill("Question", "Mine?");
        await mine.Expect(".pane-notices", "Not saved");
        var removed = mine.Page.FindAll(".pane-notices [data-change=removed]").Select(line => line.TextContent);
        Assert.Equal(["Removed: Theirs?"], removed.Where(line => !line.Contains("title:", StringComparison.Ordinal)));

        await mine.Press("Keep mine");

        Assert.Contains(kept, await LoadText(mine), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Explanation", "Mine.", "Theirs?\n\n- [ ] A mutex\n- [x] A lease\n\n## Why\n\nMine.")]
    [InlineData("Option 2", "Mine", "Theirs?\n\n- [ ] A mutex\n- [x] Mine")]
    public async Task Using_theirs_keeps_what_I_wrote_in_other_fields(string field, string text, string kept)
    {
        await using var mine = await Workspace.Open(app, Own);
        await using var theirs = mine.OpenAgain();
        await theirs.Fill("Question", "Theirs?");
        await mine.Fill("Question", "Mine?");
        await mine.Fill(field, text);

        await mine.Press("Use theirs");

        Assert.Contains(kept, await LoadText(mine), StringComparison.Ordinal);
        await mine.Expect(".question-text .rendered", "Theirs?");
        await mine.Expect(".save-status", "Saved");
    }

    [Fact]
    public async Task A_model_answer_and_a_rubric_point_are_merged()
    {
        await using var mine = await Workspace.Open(
            app, "Why a lease?\n\n## Model answer\n\nOld.\n\n## Rubric\n\n- It expires\n- It's renewed");
        await using var theirs = mine.OpenAgain();
        await theirs.Fill("Rubric point 1", "It runs out");

        await mine.Fill("Model answer", "Mine.");

        Assert.Matches(@"(?s)Mine\..*It runs out", await LoadText(mine));
    }

    [Fact]
    public async Task Using_theirs_keeps_the_other_fields_that_a_browser_restored()
    {
        await using var set = await Workspace.Open(app, Own);
        var basis = set.Page.Find("[name=basis]").GetAttribute("value")!;
        await set.Fill("Question", "Newer?");
        await using var restored = set.OpenAgain();
        await restored.Change("[name=basis]", basis);
        await restored.Fill("Question", "Typed before the crash?");
        await restored.Fill("Explanation", "Mine.");

        await restored.Press("Use theirs");

        Assert.Matches(@"(?s)\nNewer\?\n.*## Why\n\nMine\.", await LoadText(set));
    }

    [Theory]
    [InlineData("Use theirs", "Theirs?")]
    [InlineData("Keep mine", "Mine?")]
    public async Task A_conflict_in_a_question_without_a_form_spares_its_other_sections(string choice, string prompt)
    {
        await using var mine = await Workspace.Open(
            app,
            "---\ntitle: Locks\nkind: cloze\ntopic: replication/quorum\nlevel: 2\n---\n\n"
                + "Which lock is a {{lease}}.\n\n## Why\n\nOld.\n");
        await using var theirs = mine.OpenAgain();
        var text = mine.Page.Find("[name=text]").GetAttribute("value")!;
        await theirs.Fill("text", Replace(text, "Which", "Theirs?") + "\n## Follow-ups\n\n- Theirs.\n");
        await mine.Fill("text", Replace(Replace(text, "Which", "Mine?"), "Old.", "Mine."));

        await mine.Press(choice);

        var saved = await LoadText(mine);
        Assert.Contains($"\n{prompt} lock is a", saved, StringComparison.Ordinal);
        Assert.EndsWith("## Why\n\nMine.\n\n## Follow-ups\n\n- Theirs.\n", saved, StringComparison.Ordinal);

        static string Replace(string text, string old, string next) =>
            text.Replace(old, next, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Keeping_mine_asks_again_if_the_text_has_changed_again()
    {
        await using var mine = await Workspace.Open(app, Own);
        await using var theirs = mine.OpenAgain();
        await theirs.Fill("Question", "Theirs?");
        await mine.Fill("Question", "Mine?");
        await theirs.Fill("Question", "Newer?");

        await mine.Press("Keep mine");

        await mine.Expect(".pane-notices", "Newer?");
        Assert.Equal("Newer?", (await mine.LoadOnlyItem()).Question.Prompt.Plain);
    }

    [Fact]
    public async Task An_edit_to_an_option_that_a_colleague_removed_is_a_conflict()
    {
        await using var mine = await Workspace.Open(app, $"{Own}\n- [ ] A latch");
        await using var theirs = mine.OpenAgain();

        await theirs.Press("Remove option 1");
        await mine.Fill("Option 1", "Mine");

        await mine.Expect(".pane-notices", "Not saved");
    }

    [Theory]
    [InlineData("Keep mine", "Mine?")]
    [InlineData("Use theirs", "Theirs?")]
    public async Task Who_edits_a_text_that_has_changed_sees_both_and_chooses(string choice, string prompt)
    {
        await using var mine = await Workspace.Open(app, Own);
        await using var theirs = mine.OpenAgain();

        await theirs.Fill("Question", "Theirs?");
        await mine.Fill("Question", "Mine?");
        await mine.Expect(".pane-notices", "Theirs?");
        Assert.Equal("Theirs?", (await mine.LoadOnlyItem()).Question.Prompt.Plain);
        await mine.Press(choice);

        await mine.Expect(".question-text .rendered", prompt);
        Assert.Equal(prompt, (await mine.LoadOnlyItem()).Question.Prompt.Plain);
    }

    [Fact]
    public async Task Text_that_a_browser_restores_does_not_overwrite_a_newer_edit()
    {
        await using var set = await Workspace.Open(app, Own);
        var basis = set.Page.Find("[name=basis]").GetAttribute("value")!;
        await set.Fill("Question", "Newer?");
        await using var restored = set.OpenAgain();

        await restored.Change("[name=basis]", basis);
        await restored.Fill("Question", "Typed before the crash?");

        await restored.Expect(".pane-notices", "Not saved");
        Assert.Equal("Newer?", (await set.LoadOnlyItem()).Question.Prompt.Plain);
    }

    [Theory]
    [InlineData("Option 2", "expires?\n\n- [ ] A mutex\n- [ ] Mine\n- [x] A lease", true)]
    [InlineData("Question", "Mine\n\n- [ ] A latch\n- [x] A lease", false)]
    public async Task A_restored_text_stays_with_the_options_that_it_was_typed_beside(
        string field, string kept, bool isConflict)
    {
        await using var set =
            await Workspace.Open(app, "Which lock expires?\n- [ ] A mutex\n- [ ] A latch\n- [x] A lease");
        var basis = set.Page.Find("[name=basis]").GetAttribute("value")!;
        await set.Press("Remove option 1");
        await using var restored = set.OpenAgain();

        await restored.Change("[name=basis]", basis);
        await restored.Fill(field, "Mine");
        if (isConflict)
        {
            await restored.Press("Keep mine");
        }

        Assert.Contains(kept, await LoadText(set), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_merged_edit_survives_further_typing_and_is_shown_on_request()
    {
        await using var mine = await Workspace.Open(app, Own);
        await using var theirs = mine.OpenAgain();
        await theirs.Fill("Question", "Theirs?");

        await mine.Fill("Option 2", "Mi");
        await mine.Fill("Option 2", "Mine");

        Assert.Contains("Theirs?\n\n- [ ] A mutex\n- [x] Mine", await LoadText(mine), StringComparison.Ordinal);
        await mine.Expect(".question-text .rendered", "Which lock expires?");
        await mine.Press("Show both edits");
        await mine.Expect(".question-text .rendered", "Theirs?");
        Assert.Empty(mine.Page.FindAll(".pane-notices .callout"));
    }

    [Theory]
    [InlineData("Question")]
    [InlineData("Option 1")]
    public async Task Typing_over_a_merged_edit_that_is_not_shown_yet_is_a_conflict(string field)
    {
        await using var mine = await Workspace.Open(app, Own);
        await using var theirs = mine.OpenAgain();
        await theirs.Fill(field, "Theirs");
        await mine.Fill("Explanation", "Merged.");

        await mine.Fill(field, "Mine");

        await mine.Expect(".pane-notices", "Not saved");
        Assert.Contains("Theirs", await LoadText(mine), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Restoring_an_earlier_text_also_takes_back_a_merged_edit()
    {
        await using var mine = await Workspace.Open(app, Own);
        var original = await LoadText(mine);
        await using var theirs = mine.OpenAgain();
        await theirs.Fill("Question", "Theirs?");
        await mine.Fill("Option 2", "Mine");

        await mine.Press("More for this question");
        await mine.OpenDialog("History and comments");
        await mine.CloseDialog("Restore");

        Assert.Equal(original, await LoadText(mine));
    }

    private static async Task<string> LoadText(Workspace set) => (await set.LoadOnlyItem()).LatestSource;
}

using Bunit;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Sets;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Hiring.Curating;

[Collection(nameof(SharedSmallApps))]
public sealed class SetWorkspaceTests(SmallApp app)
{
    private const string Overlap = "replication/overlap";
    private const string Own = "Which lock expires?\n- [ ] A mutex\n- [x] A lease";
    private const string Rows = ".set-rows";

    [Fact]
    public async Task One_button_adds_what_was_picked_across_searches_and_what_was_written()
    {
        await using var set = await Workspace.Open(app);

        await set.OpenDialog("Pick from the bank");
        await set.Change("[aria-label='Select: What W+R>N guarantees']", value: true);
        await set.Page.InvokeAsync(() => set.Page.Find(".bank-panel [type=search]").Input("walrus"));
        await set.Press("Open question");
        await set.Fill("Question", "Why fence?", ".write-panel");
        await set.CloseDialog("Add 2 questions");

        var written = await set.LoadOnlyItem();
        Assert.Equal<SetPart>(
            [new FixedPart(Overlap) { Points = 1 }, new FixedPart(written.Question.Id) { Points = 4 }],
            (await set.LoadSet()).Sections[0].Parts);
    }

    [Fact]
    public async Task An_unfinished_question_is_not_added_and_outlives_the_dialog()
    {
        await using var set = await Workspace.Open(app);

        await set.OpenDialog("Write your own");
        await set.Fill("Question", "Which one?", ".write-panel");
        await set.Press("Add 1 question");
        await set.Expect(".mud-dialog-actions", "Write at least two options.");
        await set.CloseDialog("Close");
        await set.OpenDialog("Write your own");

        await set.Expect(".write-panel .rendered", "Which one?");
        Assert.Equal(0, (await set.LoadSet()).Questions);
    }

    [Fact]
    public async Task A_new_draw_takes_public_questions_only_when_asked()
    {
        await using var set = await Workspace.Open(app);
        await set.Member.Writes($"/teams/{set.Team}", Own);
        await using var page = set.OpenAgain();

        await page.OpenDialog("Pick from the bank");
        await page.CloseDialog("Add a random draw");
        await page.Change(".draw-fields [name=count]", "3");
        await page.Expect(Rows, "Too few questions fit");
        await page.Expect(".draw-pool h3", "1 question fits 1 ours");
        await page.Change(".draw-fields [type=checkbox]", value: true);

        await page.Expect(".draw-pool h3", "public");
        Assert.DoesNotContain("Too few", page.Page.Find(Rows).TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Trying_a_set_again_asks_before_it_ends_the_attempt_in_progress()
    {
        await using var set = await Workspace.Open(app, Overlap);
        await set.Press("Try it as a candidate");
        var sessions = await app.Count("sessions");

        await set.OpenDialog("Try it as a candidate");
        await set.CloseDialog("Continue");

        Assert.Equal(sessions, await app.Count("sessions"));
    }

    [Fact]
    public async Task A_removed_row_comes_back_with_its_points()
    {
        await using var set = await Workspace.Open(app, Overlap, Own);
        await set.Fill($"points-{Overlap}", "2.5", Rows);

        await set.Press("More for this question");
        await set.Press("Remove from the set");
        await set.Expect(".set-total", "1 question 1 point");
        await set.Press("Undo");

        await set.Expect(".set-total", "2 questions 3.5 points");
        await set.Expect(".save-status", "Saved");
        Assert.Equal(new FixedPart(Overlap) { Points = 2.5 }, (await set.LoadSet()).Sections[0].Parts[0]);
    }

    [Theory]
    [InlineData("What W+R>N guarantees", "Which lock")]
    [InlineData("Which lock", "What W+R>N guarantees")]
    public async Task Each_of_two_removed_rows_has_its_own_Undo(string first, string second)
    {
        await using var set = await Workspace.Open(app, Own, Overlap, "replication/claim");
        var before = (await set.LoadSet()).Sections[0].Parts;
        for (var removed = 0; removed < 2; removed++)
        {
            await set.Press("More for this question");
            await set.Press("Remove from the set");
        }

        await set.Undo(first);
        await set.Expect(".set-total", "2 questions");
        await set.Undo(second);

        await set.Expect(".set-total", "3 questions");
        await set.Expect(".save-status", "Saved");
        Assert.Equal(before.AsEnumerable(), (await set.LoadSet()).Sections[0].Parts);
    }

    [Fact]
    public async Task Undo_puts_a_row_back_after_its_neighbor_although_another_row_has_moved()
    {
        await using var set = await Workspace.Open(app, Overlap, Own, "replication/claim");
        var before = (await set.LoadSet()).Sections[0].Parts;
        await set.Press("Which lock");
        await set.Press("More for this question");
        await set.Press("Remove from the set");
        await set.Press("More for this question");
        await set.Press("Move up");

        await set.Undo("Which lock");

        await set.Expect(".set-total", "3 questions");
        await set.Expect(".save-status", "Saved");
        Assert.Equal([before[2], before[0], before[1]], (await set.LoadSet()).Sections[0].Parts);
    }

    [Fact]
    public async Task Two_curators_keep_each_others_changes_and_are_asked_where_they_change_the_same()
    {
        await using var one = await Workspace.Open(app, Overlap, Own);
        await using var other = one.OpenAgain();
        var own = (await one.LoadOnlyItem()).Question.Id;

        await one.Fill($"points-{own}", "3", Rows);
        await other.Fill($"points-{Overlap}", "2", Rows);
        await other.Expect(".set-notices", "Someone else is editing");
        await one.Fill($"points-{Overlap}", "5", Rows);
        Assert.Equal([2, 3], (await one.LoadSet()).Sections[0].Parts.Select(part => part.Points));

        await one.Press("Use my change instead");
        Assert.Equal([5, 3], (await one.LoadSet()).Sections[0].Parts.Select(part => part.Points));
    }

    [Theory]
    [InlineData(TeamRole.Viewer)]
    [InlineData(TeamRole.Reviewer)]
    public async Task Only_curators_get_fields(TeamRole role)
    {
        await using var owner = await Workspace.Open(app, Own);

        await using var set = owner.OpenAgain(await owner.Member.Invites($"/teams/{owner.Team}", role));

        await set.Expect(".option-box[data-right]", "A lease");
        Assert.Empty(set.Page.FindAll("textarea, select, input:not([disabled]), [draggable=true], .add-row"));
    }
}

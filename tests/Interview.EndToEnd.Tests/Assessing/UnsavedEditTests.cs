using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;

namespace Interview.EndToEnd.Tests.Assessing;

/// <summary>The set's page says "Saved" only once the server has everything that the browser has kept.</summary>
public sealed class UnsavedEditTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private const string Mine = "Mine?";

    [Fact]
    public async Task Opening_a_set_sends_what_a_closed_tab_typed_in_another_row()
    {
        var set = await SetPage.Create(Page, App);
        await TypeOfflineAndClose(set);

        await Page.ReloadAsync();

        await Expect(set.Saved).ToBeVisibleAsync();
        Assert.Equal(Mine, await set.Titles.Nth(1).InnerTextAsync());
        await Expect(set.Prompt).ToHaveValueAsync(SetPage.First);
        Assert.DoesNotContain("question=", Page.Url, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Opening_a_set_sends_what_a_closed_tab_typed_as_Markdown()
    {
        var set = await SetPage.Create(Page, App);
        await TypeOfflineAndClose(set, "Question, in Markdown", tab => tab.Choose("Edit as Markdown"));

        await Page.ReloadAsync();

        await Expect(set.Titles.Nth(1)).ToHaveTextAsync(Mine);
        await Expect(set.Saved).ToBeVisibleAsync();
    }

    [Fact]
    public async Task What_a_closed_tab_typed_replaces_a_newer_text_only_on_request()
    {
        var set = await SetPage.Create(Page, App);
        await TypeOfflineAndClose(set);
        await EditInAnotherBrowser(set, "Theirs?");

        await Page.ReloadAsync();
        await Expect(Page.Locator(".set-notices")).ToContainTextAsync("Your edit to “Theirs?” isn't saved.");
        await Expect(set.Saved).ToBeHiddenAsync();
        await Expect(Page.Notice()).ToBeHiddenAsync();
        await set.Button("Show it").ClickAsync();
        await set.Button("Keep mine").ClickAsync();

        await Expect(set.Titles.Nth(1)).ToHaveTextAsync(Mine);
        await Expect(set.Saved).ToBeVisibleAsync();
    }

    [Theory]
    [InlineData($"Points for {SetPage.First}", "Use theirs", "7")]
    [InlineData($"Points for {SetPage.First}", "Keep mine", "3")]
    [InlineData("Time limit in minutes", "Use theirs", "7")]
    [InlineData("Title of the set", "Keep mine", "3")]
    public async Task What_a_closed_tab_typed_in_the_set_replaces_a_newer_value_only_on_request(
        string label, string choice, string value)
    {
        var set = await SetPage.Create(Page, App);
        await FillOfflineAndClose(set, label, "3");
        var other = await OpenInAnotherBrowser(set);
        await other.Field(label).FillAsync("7");
        await Expect(other.Page.Locator("saved-draft[data-state=saved]")).ToBeAttachedAsync();

        // The choice waits across a reload.
        await SetPage.Open(Page, set.Url);
        await SetPage.Open(Page, set.Url);
        await Expect(Page.Locator(".set-notices")).ToContainTextAsync($"{label}: you typed “3”, and it's now “7”.");
        await Expect(set.Field(label)).ToHaveValueAsync("7");
        await Expect(set.Saved).ToBeHiddenAsync();
        await set.Button(choice).ClickAsync();

        await Expect(set.Saved).ToBeVisibleAsync();
        await SetPage.Open(other.Page, set.Url);
        await Expect(other.Field(label)).ToHaveValueAsync(value);
    }

    [Fact]
    public async Task What_a_closed_tab_typed_in_the_set_is_saved_if_a_colleague_changed_only_another_field()
    {
        var set = await SetPage.Create(Page, App);
        await FillOfflineAndClose(set, $"Points for {SetPage.First}", "3");
        var other = await OpenInAnotherBrowser(set);
        await other.Field("Time limit in minutes").FillAsync("7");
        await Expect(other.Page.Locator("saved-draft[data-state=saved]")).ToBeAttachedAsync();

        await SetPage.Open(Page, set.Url);

        await Expect(Page.Locator(".set-total")).ToContainTextAsync("6 points");
        await Expect(set.Saved).ToBeVisibleAsync();
        await Expect(set.Field("Time limit in minutes")).ToHaveValueAsync("7");
    }

    [Fact]
    public async Task An_option_that_a_closed_tab_typed_comes_back_with_the_other_options_that_it_showed()
    {
        var set = await SetPage.Create(Page, App);
        var second = await set.Field("Option 2").InputValueAsync();
        await FillOfflineAndClose(set, "Option 1", Mine);
        var other = await OpenInAnotherBrowser(set);
        await other.Field("Option 2").FillAsync("Theirs?");
        await Expect(other.Page.Locator("saved-draft[data-state=saved]")).ToBeAttachedAsync();

        await Page.ReloadAsync();
        await set.Button("Keep mine").ClickAsync();
        await Expect(set.Saved).ToBeVisibleAsync();

        await SetPage.Open(other.Page, set.Url);
        await Expect(other.Field("Option 1")).ToHaveValueAsync(Mine);
        await Expect(other.Field("Option 2")).ToHaveValueAsync(second);
    }

    [Fact]
    public async Task Leaving_a_page_whose_new_key_is_not_saved_asks_first()
    {
        var set = await SetPage.Create(Page, App);
        var other = await OpenInAnotherBrowser(set);
        await other.Field("Option 2").FillAsync("Theirs?");
        await Expect(other.Page.Locator("saved-draft[data-state=saved]")).ToBeAttachedAsync();
        await Page.Locator(".option-line input[type=radio]:not(:checked)").First.ClickAsync();
        await Expect(set.Button("Keep mine")).ToBeVisibleAsync();

        await Page.WaitForFunctionAsync("() => !dispatchEvent(new Event('beforeunload', { cancelable: true }))");
        await set.Button("Keep mine").ClickAsync();

        await Expect(set.Saved).ToBeVisibleAsync();
        await Page.WaitForFunctionAsync("() => dispatchEvent(new Event('beforeunload', { cancelable: true }))");
    }

    [Fact]
    public async Task Opening_an_unchanged_set_sends_the_points_that_a_closed_tab_typed()
    {
        var set = await SetPage.Create(Page, App);
        await FillOfflineAndClose(set, $"Points for {SetPage.First}", "3");

        await Page.ReloadAsync();

        await Expect(Page.Locator(".set-total")).ToContainTextAsync("6 points");
        await Expect(set.Saved).ToBeVisibleAsync();
    }

    [Theory]
    [InlineData("Keep mine", Mine)]
    [InlineData("Use theirs", "Theirs?")]
    public async Task A_merge_into_the_field_that_is_being_typed_in_is_a_conflict(string choice, string prompt)
    {
        var set = await TypeDuringMerge("Question");

        await Expect(Page.Locator(".pane-notices")).ToContainTextAsync("Not saved");
        await Expect(set.Prompt).ToHaveValueAsync(Mine);
        await set.Button(choice).ClickAsync();

        await Expect(set.Saved).ToBeVisibleAsync();
        await Expect(set.Prompt).ToHaveValueAsync(prompt);
        await Expect(set.Titles.Nth(1)).ToHaveTextAsync(prompt);
        await Expect(set.Field("Option 1")).ToHaveValueAsync("A latch");
    }

    [Fact]
    public async Task A_merge_into_another_field_keeps_both_edits()
    {
        var set = await TypeDuringMerge("Option 2");

        await Expect(set.Saved).ToBeVisibleAsync();
        await Page.ReloadAsync();

        await Expect(set.Prompt).ToHaveValueAsync("Theirs?");
        await Expect(set.Field("Option 1")).ToHaveValueAsync("A latch");
        await Expect(set.Field("Option 2")).ToHaveValueAsync(Mine);
    }

    [Fact]
    public async Task Typing_more_does_not_end_a_conflict_with_a_newer_text()
    {
        var set = await SetPage.Create(Page, App);
        await TypeOfflineAndClose(set);
        await EditInAnotherBrowser(set, "Theirs?");
        await Page.ReloadAsync();
        await set.Button("Show it").ClickAsync();
        await Expect(set.Button("Keep mine")).ToBeVisibleAsync();

        await set.Prompt.FillAsync("Still mine?");
        await Page.ReloadAsync();

        await Expect(set.Button("Keep mine")).ToBeVisibleAsync();
        await Expect(set.Prompt).ToHaveValueAsync("Still mine?");
        await Expect(set.Titles.Nth(1)).ToHaveTextAsync("Theirs?");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Text_for_a_retired_question_is_kept_until_the_question_is_available_again(bool reloads)
    {
        var set = await SetPage.Create(Page, App);
        await RetireInAnotherTab(set);

        await set.Prompt.FillAsync(Mine);
        await Expect(Page.Locator(".pane-notices")).ToContainTextAsync("Not saved");
        await set.SelectRow(1);
        if (reloads)
        {
            await Page.GotoAsync(set.Url);
            await Expect(set.Field("Your unsaved text")).ToHaveValueAsync(Mine);
        }

        await Expect(set.Saved).ToBeHiddenAsync();
        await set.SelectRow(0);
        await set.Button("Make it available").ClickAsync();

        await Expect(set.Titles.First).ToHaveTextAsync(Mine);
        await Expect(set.Saved).ToBeVisibleAsync();
    }

    [Fact]
    public async Task An_open_tab_sends_what_a_closed_one_typed_in_a_row_that_both_have_shown()
    {
        var set = await SetPage.Create(Page, App);
        await set.SelectRow(1);
        await Expect(set.Prompt).ToHaveValueAsync(SetPage.Second);
        await set.SelectRow(0);
        await TypeOfflineAndClose(set);

        await set.Prompt.FocusAsync();

        await Expect(set.Titles.Nth(1)).ToHaveTextAsync(Mine);
        await Expect(set.Saved).ToBeVisibleAsync();
    }

    [Fact]
    public async Task A_click_in_a_retired_question_is_kept_while_another_row_is_shown()
    {
        var set = await SetPage.Create(Page, App);
        await RetireInAnotherTab(set);

        await set.Field("Option 1 is correct").ClickAsync();
        await Expect(set.Prompt).ToBeDisabledAsync();
        await set.SelectRow(1);
        await Expect(Page.Locator(".set-notices")).ToContainTextAsync("isn't saved");
        await Expect(set.Saved).ToBeHiddenAsync();
        await set.SelectRow(0);
        await set.Button("Make it available").ClickAsync();

        await Expect(set.Saved).ToBeVisibleAsync();
        await Page.ReloadAsync();
        await Expect(set.Field("Option 1 is correct")).ToBeCheckedAsync();
    }

    [Fact]
    public async Task Text_for_a_retired_question_does_not_replace_what_a_colleague_wrote_after_bringing_it_back()
    {
        var set = await SetPage.Create(Page, App);
        await RetireInAnotherTab(set);
        await set.Prompt.FillAsync(Mine);
        await Expect(Page.Locator(".pane-notices")).ToContainTextAsync("Not saved");
        await Page.ReloadAsync();
        await Expect(set.Field("Your unsaved text")).ToHaveValueAsync(Mine);
        var colleague = await OpenInAnotherBrowser(set);
        await colleague.Button("Make it available").ClickAsync();
        await colleague.Prompt.FillAsync("Theirs?");
        await Expect(colleague.Titles.First).ToHaveTextAsync("Theirs?");

        await set.Button("Make it available").ClickAsync();
        await set.Button("Use theirs").ClickAsync();

        await Expect(set.Prompt).ToHaveValueAsync("Theirs?");
        await Expect(set.Saved).ToBeVisibleAsync();
    }

    [Fact]
    public async Task Discarding_a_refused_edit_removes_it_from_the_browser()
    {
        var set = await SetPage.Create(Page, App);
        await RetireInAnotherTab(set);
        await set.Prompt.FillAsync(Mine);

        await set.Button("Discard this edit").ClickAsync();
        await Expect(set.Saved).ToBeVisibleAsync();
        await Page.ReloadAsync();

        await Expect(set.Saved).ToBeVisibleAsync();
        await Expect(set.Titles.First).ToHaveTextAsync(SetPage.First);
    }

    [Fact]
    public async Task Text_for_a_deleted_question_is_shown_until_it_is_discarded()
    {
        var set = await SetPage.Create(Page, App);
        App.Database.Execute($"DELETE FROM own_questions WHERE upper(owner_id) = upper('{GetTeamId(set)}')");

        await set.Prompt.FillAsync(Mine);
        await Expect(set.Field("Your unsaved text")).ToHaveValueAsync(Mine);
        await set.SelectRow(2);
        await Expect(set.Saved).ToBeHiddenAsync();
        await set.Button("Discard this edit").ClickAsync();

        await Expect(set.Saved).ToBeVisibleAsync();
        await Expect(set.Field("Your unsaved text")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task A_member_who_may_no_longer_edit_still_sees_what_they_typed()
    {
        var (toServer, _) = await SocketGate.Attach(Page);
        var set = await SetPage.Create(Page, App);

        // After the demotion, any message reloads the page without its fields, so the typing has to come first.
        toServer.Pause();
        await set.Prompt.FillAsync(Mine);
        App.Database.Execute(
            $"UPDATE members SET role = 'Reviewer' WHERE upper(organization_id) = upper('{GetTeamId(set)}')");
        toServer.Resume();

        await Expect(set.Field("Your unsaved text")).ToHaveValueAsync(Mine);
        await Expect(set.Titles.First).ToHaveTextAsync(SetPage.First);
        await Expect(set.Saved).ToBeHiddenAsync();
    }

    private static string GetTeamId(SetPage set) => set.Url.Split('/')[2];

    private static async Task RetireInAnotherTab(SetPage set)
    {
        var tab = await set.OpenInNewTab();
        await tab.Choose("History and comments");
        await tab.Button("Retire").ClickAsync();
        await Expect(tab.Button("Make it available")).ToBeVisibleAsync();
        await tab.Page.CloseAsync();
    }

    /// <summary>Types into the second row, in a tab whose messages never arrive.</summary>
    private static async Task TypeOfflineAndClose(
        SetPage set, string label = "Question", Func<SetPage, Task>? prepare = null)
    {
        var page = await set.Page.Context.NewPageAsync();
        var (toServer, _) = await SocketGate.Attach(page);
        var tab = await SetPage.Open(page, set.Url);
        await tab.SelectRow(1);
        await Expect(tab.Prompt).ToHaveValueAsync(SetPage.Second);
        await (prepare?.Invoke(tab) ?? Task.CompletedTask);
        var text = await tab.Field(label).InputValueAsync();

        toServer.Pause();
        await tab.Field(label).FillAsync(text.Replace(SetPage.Second, Mine, StringComparison.Ordinal));
        await page.CloseAsync();
    }

    private static async Task FillOfflineAndClose(SetPage set, string label, string value)
    {
        var page = await set.Page.Context.NewPageAsync();
        var (toServer, _) = await SocketGate.Attach(page);
        var tab = await SetPage.Open(page, set.Url);

        toServer.Pause();
        await tab.Field(label).FillAsync(value);
        await page.CloseAsync();
    }

    /// <summary>Types in a field while an option's save, which brings in a colleague's prompt, is on its way.</summary>
    private async Task<SetPage> TypeDuringMerge(string label)
    {
        var (toServer, _) = await SocketGate.Attach(Page);
        var set = await SetPage.Create(Page, App);
        await set.SelectRow(1);
        await Expect(set.Prompt).ToHaveValueAsync(SetPage.Second);
        await EditInAnotherBrowser(set, "Theirs?");

        toServer.Pause();
        await set.Field("Option 1").FillAsync("A latch");
        await set.Field(label).FillAsync(Mine);
        toServer.Resume();
        await Expect(set.Titles.Nth(1)).ToHaveTextAsync("Theirs?");
        return set;
    }

    /// <summary>Replaces the second row's prompt.</summary>
    private async Task EditInAnotherBrowser(SetPage set, string prompt)
    {
        var tab = await OpenInAnotherBrowser(set);
        await tab.SelectRow(1);
        await Expect(tab.Prompt).ToHaveValueAsync(SetPage.Second);
        await tab.Prompt.FillAsync(prompt);
        await Expect(tab.Titles.Nth(1)).ToHaveTextAsync(prompt);
    }

    /// <summary>Opens the set in a browser that has none of this one's drafts.</summary>
    private async Task<SetPage> OpenInAnotherBrowser(SetPage set)
    {
        var other = await CreateVisitor();
        var cookies = await Visitor.Context.CookiesAsync();
        await other.Context.AddCookiesAsync(cookies.Select(cookie =>
            new Microsoft.Playwright.Cookie { Name = cookie.Name, Value = cookie.Value, Url = $"{App.Address}" }));
        return await SetPage.Open(other.Page, set.Url);
    }
}

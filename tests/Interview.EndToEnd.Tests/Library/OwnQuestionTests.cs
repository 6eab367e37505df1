using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Library;

public sealed class OwnQuestionTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private readonly List<string> _findings = [];

    [Fact]
    public async Task Questions_are_imported_kept_and_exported_with_the_keyboard_alone_on_pages_without_a_finding()
    {
        await Page.GotoAsync("/questions/import");
        await Page.GetByLabel("File").SetInputFilesAsync(QuestionFile.WithPicture);
        await Expect(Page.Locator("h1")).ToHaveTextAsync("1 question found");
        await Page.UntilReady();
        await Page.EvaluateAsync("document.querySelectorAll('details').forEach(one => one.open = true)");
        await PictureIsShown();
        await Look("preview");

        await Press("Add to my questions");
        await Expect(Page.Locator("h1")).ToHaveTextAsync("1 question you added");
        await Look("own questions");

        await Page.GetByRole(AriaRole.Link, new() { Name = "Lease" }).First.PressAsync("Enter");
        await Expect(Page.Locator("h1")).ToHaveTextAsync("Lease");
        await PictureIsShown();
        await Press("Bookmark");
        await Expect(Page.GetByRole(AriaRole.Button, new() { Name = "Bookmarked" })).ToBeVisibleAsync();
        await Look("own question");

        await Press("Edit", AriaRole.Link);
        await Expect(Page.Locator("h1")).ToHaveTextAsync("Edit your question");
        await Look("edit");
        await Press("Save");
        await Expect(Page.Locator("h1")).ToHaveTextAsync("Lease");
        await Press("Delete");
        await Expect(Page.Locator("h1")).ToHaveTextAsync("Question deleted");
        await Look("deleted");
        await Press("Undo");
        await Expect(Page.GetByRole(AriaRole.Button, new() { Name = "Bookmarked" })).ToBeVisibleAsync();

        await Page.GotoAsync("/questions/export?format=aiken");
        await Look("export");
        Assert.True(_findings.Count == 0, string.Join('\n', _findings));
    }

    private async Task Press(string name, AriaRole role = AriaRole.Button)
    {
        await Page.TabTo(name, role);
        await Page.Keyboard.PressAsync("Enter");
    }

    private Task PictureIsShown() =>
        Expect(Page.Locator("main img[alt='A ring']")).ToHaveJSPropertyAsync("naturalWidth", 1);

    private async Task Look(string state) => _findings.AddRange(await Axe.Findings(Page, state));
}

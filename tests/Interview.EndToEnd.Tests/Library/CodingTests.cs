using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Interview.Questions.Kinds.Code;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Library;

/// <summary>Solves a coding exercise, starting from a wrong attempt.</summary>
public sealed class CodingTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private const string Address = "/code/blocking-queue";

    private static readonly CodeQuestion Exercise = Repository.Bank.FindExercise("blocking-queue")!;

    /// <summary>A solution that guards its waits with <c>if</c>, in both methods.</summary>
    private static readonly string Wrong = Exercise.Mistakes[0].Code;

    [Fact]
    public async Task An_exercise_is_solved_by_keyboard_alone()
    {
        var (keys, field) = (Page.Keyboard, Page.Locator("textarea"));
        await Page.GotoAsync(Address);
        await Expect(Page.Locator(".cm-content")).ToBeVisibleAsync();
        await Page.TabTo("Find the bug");
        await Press("Enter", "Control+End");
        await Expect(field).ToHaveValueAsync(Wrong);
        await Expect(Page.GetByRole(AriaRole.Cell, new() { Name = "notifyAll()" })).ToBeVisibleAsync();

        await keys.TypeAsync("def 1/x:\ny"); // "/" opens no search here, and the next line is indented
        await Press("Control+Enter");
        await Expect(Page.Locator(".cm-line[data-kind=bad]")).ToHaveTextAsync("def 1/x:");
        await Press("Control+End", "Shift+ArrowUp", "Shift+Home", "Delete", "Control+Enter");

        await Expect(Page.Locator(".code-notes h2").First).ToHaveTextAsync("Hints");
        await Expect(Page.GetByRole(AriaRole.Button, new() { Name = "Play again" })).ToBeFocusedAsync();
        await Expect(Page.Locator(".cm-line[data-kind=bad]")).ToHaveTextAsync("return self.items.popleft()");
        await StepStandsUnderItsThread();
        await Press("ArrowLeft");
        await Expect(Page.Locator(".cm-line[data-kind=now]")).ToHaveCountAsync(1);
        Assert.Empty(await Axe.Findings(Page, "A failing run"));

        await Page.TabTo("Start over");
        await Press("Enter");
        await Expect(field).ToHaveValueAsync(Exercise.Start);
        await Press("Control+z");
        await TurnEachIfIntoWhile();
        await Press("Escape", "Tab", "Enter");

        await Expect(Page.Locator("h1")).ToHaveTextAsync("No bug found in these cases, in any interleaving.");
        await Expect(Page.Locator("h1")).ToBeFocusedAsync();
        Assert.Empty(await Axe.Findings(Page, "Code that holds"));
        await Page.TabTo("Start the next exercise", AriaRole.Link);
        await Press("Enter");
        await Expect(Page.Locator(".cm-content")).Not.ToContainTextAsync("BlockingQueue");
        await Page.GoBackAsync();
        await Expect(Page.Locator(".cm-content")).ToContainTextAsync("while not self.items");
        Assert.Equal(0, Visitor.Circuits);
    }

    [Fact]
    public async Task Without_scripts_a_text_field_and_a_list_of_steps_do_the_same()
    {
        await using var context = await Visitor.Context.Browser!.NewContextAsync(
            new() { BaseURL = App.Address.ToString(), JavaScriptEnabled = false });
        var page = await context.NewPageAsync();
        var judge = page.GetByRole(AriaRole.Button, new() { Name = "Try every interleaving" });
        await page.GotoAsync(Address);

        await page.Locator("textarea").FillAsync(Wrong);
        await judge.ClickAsync();
        await Expect(page.Locator("code-run li").Last).ToBeVisibleAsync();
        await Expect(page.Locator("code-run li").Last).ToContainTextAsync("return self.items.popleft()");
        await page.Locator("textarea").FillAsync(Wrong.Replace(" if ", " while ", StringComparison.Ordinal));
        await judge.ClickAsync();

        await Expect(page.Locator("h1")).ToHaveTextAsync("No bug found in these cases, in any interleaving.");
    }

    [Theory]
    [InlineData("blocking-queue")]
    [InlineData("token-bucket")]
    [InlineData("circuit-breaker")]
    public async Task The_code_its_button_and_the_headline_fit_a_small_laptop_after_each_verdict(string name)
    {
        var exercise = Repository.Bank.FindExercise(name)!;
        await Page.SetViewportSizeAsync(1366, 650);
        await Page.GotoAsync($"/code/{name}");
        await Expect(Page.Locator(".cm-content")).ToBeVisibleAsync();
        await ExpectFit();

        await Judge(exercise.Mistakes[0].Code, "code-run .controls");
        await ExpectFit();
        await Judge("def 1/x:", ".code-head [data-verdict=refused]");
        await ExpectFit();
        await Judge(exercise.Solutions[0].Code, ".code-head [data-verdict=holds]");
        await ExpectFit();
        await Expect(Page.Locator(".code-tried")).ToBeHiddenAsync();
    }

    private async Task Judge(string code, string resultSelector)
    {
        await Page.Locator(".cm-content").Rewrite(code);
        await Press("Control+Enter");
        await Expect(Page.Locator(resultSelector)).ToBeVisibleAsync();
    }

    private async Task ExpectFit()
    {
        await Expect(Page.Locator("h1")).ToBeInViewportAsync(new() { Ratio = 1 });
        await Expect(Page.Locator("code-editor")).ToBeInViewportAsync(new() { Ratio = 1 });
        await Expect(Page.Locator("[data-judges]")).ToBeInViewportAsync(new() { Ratio = 1 });
        Assert.Equal(0, await Page.EvaluateAsync<double>("scrollY"));
    }

    private async Task StepStandsUnderItsThread()
    {
        var step = Page.Locator("code-run .did [aria-current]");
        var column = await step.EvaluateAsync<int>("step => parseInt(step.style.gridColumn)");
        await Expect(Page.Locator("code-run .threads p").Nth(column - 1))
            .ToContainTextAsync((await step.TextContentAsync())!.Split(':')[0]);
    }

    private async Task TurnEachIfIntoWhile()
    {
        await Press("Control+Home");
        foreach (var line in Wrong.Split('\n'))
        {
            if (line.TrimStart().StartsWith("if ", StringComparison.Ordinal))
            {
                await Press("End", "Home", "Delete", "Delete");
                await Page.Keyboard.TypeAsync("while");
            }

            await Press("ArrowDown");
        }
    }

    private async Task Press(params string[] keys)
    {
        foreach (var key in keys)
        {
            await Page.Keyboard.PressAsync(key);
        }
    }
}

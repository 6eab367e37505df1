using System.Globalization;
using Interview.Data.Tests.Formats;
using Interview.EndToEnd.Tests.Accounts;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;

namespace Interview.EndToEnd.Tests.Formats;

/// <summary>The app is started on the database that the previous release left.</summary>
public sealed class UpgradeTests(Chromium chromium, UpgradeTests.UpgradedApp app)
    : BrowserTest(chromium, app), IClassFixture<UpgradeTests.UpgradedApp>
{
    [Fact]
    [Trait("Category", "CI")]
    public async Task A_learner_signs_in_as_before_and_sees_the_same_scores()
    {
        var shown = Shown.Read($"{UpgradedApp.Format}.json");
        var account = new AccountPages(Page, App) { Email = shown.Account.Email };
        await account.SignIn(shown.Account.Password);
        await Page.Locator("input[name=code]").FillAsync(AuthenticatorApp.CodeOf(shown.Account.AuthenticatorKey));
        await account.Press("Sign in");
        await Expect(account.Heading).ToHaveTextAsync("Account");

        await Page.GotoAsync($"/quiz/replication/{shown.Exam.Session}/result");
        await Expect(Page.Locator(".result-head")).ToContainTextAsync(shown.Exam.Score);
        await Page.GotoAsync("/progress");
        await Expect(Page.Locator($".score-row[href*='{shown.Exam.Session}']")).ToContainTextAsync(shown.Exam.Score);
    }

    public sealed class UpgradedApp : AppProcess
    {
        /// <summary>The path of the latest data format's files, without an extension.</summary>
        internal static string Format { get; } = Directory.EnumerateFiles(Repository.Formats, "*.sqlite")
            .Select(file => Path.ChangeExtension(file, null))
            .MaxBy(file => int.Parse(Path.GetFileName(file), CultureInfo.InvariantCulture))!;

        /// <inheritdoc/>
        protected override byte[] FirstDatabase => File.ReadAllBytes($"{Format}.sqlite");
    }
}

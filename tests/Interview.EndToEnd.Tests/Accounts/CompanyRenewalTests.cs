using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.Web.Tests.Accounts;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Accounts;

/// <summary>A browser has to reach the company's provider, although forms and links can't redirect there.</summary>
public sealed class CompanyRenewalTests(Chromium chromium, CompanyRenewalTests.CompanyApp app)
    : BrowserTest(chromium, app), IClassFixture<CompanyRenewalTests.CompanyApp>
{
    protected override bool HasServiceWorker => true;

    private IdentityProvider Provider => ((CompanyApp)App).Provider;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        Provider.Person++;
        Provider.Error = null;
        await Page.GotoAsync("/account/with/Company");
        await Page.GetByRole(AriaRole.Button, new() { Name = "Create account" }).ClickAsync();
        await Expect(Page.Locator("h1")).ToHaveTextAsync("Account");
        Visitor.ExpectStatus(401);
    }

    [Fact]
    public async Task A_link_leads_through_the_provider_to_its_page()
    {
        await Page.GotoAsync("/questions");
        await Age(hours: 25);

        await Page.Locator("header a[href='/progress']").First.ClickAsync();

        await Expect(Page.Locator("h1")).ToHaveTextAsync("Progress");
        await Expect(Page).ToHaveURLAsync("/progress");
        Assert.Equal(["none"], Provider.Prompts);
    }

    [Fact]
    public async Task A_form_is_saved_and_its_redirect_leads_through_the_provider()
    {
        await Page.GotoAsync("/quiz/distributed-systems-30");
        await Age(hours: 25);

        await Page.Locator(".ways button:not([name])").ClickAsync();

        await Expect(Page.Locator("#question-heading")).ToContainTextAsync("Question 1 of 30");
        Assert.Equal(["none"], Provider.Prompts);
    }

    [Fact]
    public async Task Text_that_is_typed_into_an_overdue_tab_is_saved_after_a_reload()
    {
        await Page.GotoAsync("/bookmarks/note/question/replication/quorum-overlap");
        await Age(hours: 24 * 7);

        await Page.Locator("main textarea").FillAsync("Ask about sloppy quorums.");
        await Expect(Page.Locator("saved-draft")).ToContainTextAsync("your sign-in has expired");
        await Page.ReloadAsync();

        await Expect(Page.Locator("saved-draft")).ToHaveAttributeAsync("data-state", "saved");
        await Expect(Page.Locator("main textarea")).ToHaveValueAsync("Ask about sloppy quorums.");
    }

    [Fact]
    public async Task Someone_who_was_disabled_at_the_provider_is_signed_out()
    {
        await Age(hours: 24 * 7);
        Provider.Error = "login_required";

        await Page.GotoAsync("/teams");

        await Expect(Page.Locator("main")).ToContainTextAsync("Your company sign-in has expired.");
    }

    /// <summary>Signing in with another browser makes the app read the account's sign-ins again.</summary>
    private async Task Age(int hours)
    {
        App.Database.Execute($"UPDATE sign_ins SET at = at - {hours * TimeSpan.MillisecondsPerHour}");
        var elsewhere = (await CreateVisitor()).Page;
        await elsewhere.GotoAsync("/account/with/Company");
        await Expect(elsewhere.Locator("h1")).ToHaveTextAsync("Account");
        Provider.Prompts.Clear();
    }

    /// <summary>The app with a required company sign-in.</summary>
    public sealed class CompanyApp : AppProcess
    {
        public IdentityProvider Provider { get; } = new();

        protected override IEnumerable<string> Settings =>
        [
            "--Providers:Company:Authority", Provider.Address,
            "--Providers:Company:ClientId", IdentityProvider.Client,
            "--Providers:Company:ClientSecret", "secret",
            "--Site:SignUp", "company",
            "--Site:RequireCompanySignIn", "true",
        ];

        public override async ValueTask DisposeAsync()
        {
            await base.DisposeAsync();
            await Provider.DisposeAsync();
        }
    }
}

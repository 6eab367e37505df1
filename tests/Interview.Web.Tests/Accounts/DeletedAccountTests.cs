using System.Net;
using Interview.Data.Accounts;
using Interview.Web.Tests.Hiring;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Accounts;

/// <summary>Another node has deleted an account whose cookie this node still trusts.</summary>
[Collection(nameof(SharedSmallApps))]
public sealed class DeletedAccountTests(SmallApp app)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/account")]
    [InlineData("/account/email")]
    [InlineData("/account/authenticator")]
    public async Task Its_pages_lead_to_the_sign_in(string url)
    {
        var browser = await SignInAndDelete();

        using var response = await browser.GetAsync(new Uri(url, UriKind.Relative), Cancel);

        Assert.Equal(HttpStatusCode.Redirect, response.StatusCode);
        Assert.Contains("/account/sign-in", response.Target(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Its_forms_are_refused_with_a_page_that_says_what_to_do()
    {
        var browser = await SignInAndDelete();
        var owner = (await browser.Page("/questions/import")).QuerySelector("[name=_owner]")!.GetAttribute("value")!;

        using var response = await browser.SubmitEarlierForm("/account", "sign-out-everywhere", ("_owner", owner));

        Assert.Equal("That didn't go through", (await response.Page()).QuerySelector("h1")?.TextContent);
    }

    private async Task<HttpClient> SignInAndDelete()
    {
        var member = await Member.Register(app);
        await member.Browser.Page("/account");
        await app.Services.GetRequiredService<LearnerData>().Delete(member.Id, Cancel);
        return member.Browser;
    }
}

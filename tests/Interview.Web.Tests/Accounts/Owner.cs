using System.Net;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Accounts;

/// <summary>Extension methods for using the account pages.</summary>
internal static class Owner
{
    public const string Password = "correct horse battery";

    /// <summary>Returns a unique email address.</summary>
    public static string NewAddress() => $"{Guid.NewGuid():n}@example.org";

    /// <summary>Creates an account on a site that can't send email, and returns its email address.</summary>
    public static async Task<string> Register(this HttpClient browser)
    {
        var email = NewAddress();
        using var answer = await browser.Submit(
            "/account/register", "main form", ("email", email), ("password", Password));
        Assert.Equal("/account", answer.Target());
        return email;
    }

    /// <summary>Sends the sign-in form.</summary>
    public static Task<HttpResponseMessage> SignIn(
        this HttpClient browser, string email, string password = Password, string then = "/account") =>
        browser.Submit(
            $"/account/sign-in?returnUrl={Uri.EscapeDataString(then)}",
            "main form",
            ("email", email),
            ("password", password));

    /// <summary>Returns a response's redirect target, without the host.</summary>
    public static string? Target(this HttpResponseMessage answer)
    {
        Assert.Equal(HttpStatusCode.Redirect, answer.StatusCode);
        var target = answer.Headers.Location!;
        return target.IsAbsoluteUri ? target.PathAndQuery : target.OriginalString;
    }

    /// <summary>Returns the text of the page's main element, with whitespace normalized.</summary>
    public static async Task<string> Text(this HttpResponseMessage answer)
    {
        var text = (await answer.Page()).QuerySelector("main")!.TextContent;
        return string.Join(' ', text.Split(default(char[]), StringSplitOptions.RemoveEmptyEntries));
    }
}

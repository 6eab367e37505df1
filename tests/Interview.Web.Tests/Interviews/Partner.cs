using System.Globalization;
using System.Net;
using AngleSharp.Html.Dom;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Interviews;

/// <summary>Someone who practices with partners, in a browser without scripts that stays on its last page.</summary>
internal sealed class Partner(HttpClient browser)
{
    private string _url = "/";

    public IHtmlDocument Page { get; private set; } = null!;

    public static async Task<Partner> SignIn(AppWithPartners app, string name)
    {
        var email = $"{name}@example.org";
        await app.Register(email);
        var partner = new Partner(app.CreateClient());
        await partner.Open("/account/sign-in?returnUrl=/partners");
        await partner.Press("Sign in", ("email", email), ("password", AppWithPartners.Password));
        await partner.Press("Continue", ("name", name), ("spoken", "English"), ("adult", "on"));
        return partner;
    }

    /// <summary>The form fields for being free from 6 to 8 PM.</summary>
    public static (string, string)[] GetEvening(DateOnly day)
    {
        var date = day.ToString("O", CultureInfo.InvariantCulture);
        return [("zone", "UTC"), ("hours", $"{date}T18"), ("hours", $"{date}T19")];
    }

    public async Task Open(string url)
    {
        _url = url;
        using var response = await browser.GetAsync(url, TestContext.Current.CancellationToken);
        await Show(response);
    }

    /// <summary>Goes to the match that every page shows.</summary>
    public async Task OpenMatch()
    {
        await Open("/guides");
        await Open(Page.QuerySelector(".match-bar a")!.GetAttribute("href")!);
    }

    public async Task Enter()
    {
        await OpenMatch();
        await Press("Enter the room");
    }

    public Task Follow(string link) =>
        Open(Page.Links.First(anchor => anchor.TextContent.Trim() == link).GetAttribute("href")!);

    /// <summary>Presses a button, which submits the given fields and its form's hidden ones.</summary>
    public async Task Press(string label, params (string Name, string Value)[] fields)
    {
        var button = Page.QuerySelectorAll("button:enabled").OfType<IHtmlButtonElement>()
            .FirstOrDefault(button => button.TextContent.Trim() == label);
        Assert.True(button is not null, $"There's no button \"{label}\" in: {ReadText()}");
        var form = button.Form!;
        var preset = form.QuerySelectorAll("input[type=hidden]").Append(button)
            .Where(field => field.HasAttribute("name"))
            .Select(field => (Name: field.GetAttribute("name")!, field.GetAttribute("value") ?? ""))
            .Where(field => !fields.Any(typed => typed.Name == field.Name));
        using var response = await browser.Post(form.GetAttribute("action") ?? _url, [.. preset, .. fields]);
        await Show(response);
    }

    /// <summary>Sends a form in the background, as the page's script would.</summary>
    public async Task Submit(string form, params (string Name, string Value)[] fields)
    {
        using var response = await browser.Submit(_url, form, fields);
        Assert.InRange((int)response.StatusCode, 200, 399);
    }

    /// <summary>Sends the page's heartbeat, as its script would, and reloads the page.</summary>
    public async Task SendHeartbeat()
    {
        var heartbeat = Page.QuerySelector("partner-pulse")!;
        using var response = await browser.Post(heartbeat.GetAttribute("address")!);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        await Open(_url);
    }

    public void AssertSees(string text) => Assert.True(ReadText().Contains(text, StringComparison.Ordinal), ReadText());

    public string ReadText() =>
        string.Join(' ', Page.Body!.TextContent.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    private async Task Show(HttpResponseMessage response)
    {
        if (response.Headers.Location is { } target)
        {
            await Open(new Uri(browser.BaseAddress!, target).PathAndQuery);
            return;
        }

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Page = await response.Page();
    }
}

using AngleSharp.Html.Dom;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;
using OtpNet;

namespace Interview.Web.Tests.Accounts;

/// <summary>A fake authenticator app that uses the server's clock.</summary>
internal sealed class Phone(App app, string key)
{
    /// <summary>The current code.</summary>
    public string Code => new Totp(Base32Encoding.ToBytes(key.Replace(" ", "", StringComparison.Ordinal)))
        .ComputeTotp(app.Services.GetRequiredService<TimeProvider>().GetUtcNow().UtcDateTime);

    /// <summary>Reads the key on a page, and sends the first code.</summary>
    public static async Task<(Phone Phone, IHtmlDocument Page)> Scans(
        App app, HttpClient browser, string address, IHtmlDocument? shown = null)
    {
        var page = shown ?? await browser.Page(address);
        var phone = new Phone(app, page.QuerySelector("main p code")!.TextContent);
        var form = page.QuerySelector("main input[name=code]")!.Closest("form")!;
        var hidden = form.QuerySelectorAll("input[type=hidden]")
            .Select(field => (field.GetAttribute("name")!, field.GetAttribute("value")!));
        using var answer = await browser.Post(address, [.. hidden, ("code", phone.Code)]);
        return (phone, await answer.Page());
    }
}

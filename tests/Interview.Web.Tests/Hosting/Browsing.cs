using System.Net;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;

namespace Interview.Web.Tests.Hosting;

/// <summary>Extension methods that simulate a browser without JavaScript.</summary>
internal static class Browsing
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>Requests a URL, asserts the status, and parses the page.</summary>
    public static async Task<IHtmlDocument> Page(
        this HttpClient browser, string address, HttpStatusCode status = HttpStatusCode.OK)
    {
        using var answer = await browser.GetAsync(new Uri(address, UriKind.Relative), Cancel);
        Assert.True(answer.StatusCode == status, $"{address} answers {(int)answer.StatusCode}, not {(int)status}.");
        return await answer.Page();
    }

    /// <summary>Parses a response as HTML.</summary>
    public static async Task<IHtmlDocument> Page(this HttpResponseMessage answer) =>
        await new HtmlParser().ParseDocumentAsync(await answer.Content.ReadAsStringAsync(Cancel), Cancel);

    /// <summary>Returns an element's text, with single spaces.</summary>
    public static string Read(this IParentNode page, string selector) => string.Join(
        ' ', page.QuerySelector(selector)!.TextContent.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    /// <summary>Returns the stylesheet, image, and script URLs in a page's head and at its end.</summary>
    public static string[] Files(this IHtmlDocument page) =>
    [
        .. page.QuerySelectorAll("link[rel=stylesheet], link[rel=icon]").Select(link => link.GetAttribute("href")!),
        .. page.QuerySelectorAll("script").Select(script => script.GetAttribute("src")!),
    ];

    /// <summary>Opens a page and sends one of its forms, hidden fields included.</summary>
    public static async Task<HttpResponseMessage> Submit(
        this HttpClient browser, string address, string form, params (string Name, string Value)[] fields)
    {
        var named = (await browser.Page(address)).QuerySelector(form);
        Assert.NotNull(named);
        var filled = (named as IHtmlButtonElement)?.Form ?? named;
        var hidden = filled.QuerySelectorAll("input[type=hidden]")
            .Select(field => (Name: field.GetAttribute("name")!, Value: field.GetAttribute("value")!))
            .Where(field => !fields.Any(changed => changed.Name == field.Name));
        return await browser.Post(
            named.GetAttribute("formaction") ?? filled.GetAttribute("action") ?? address, [.. hidden, .. fields]);
    }

    /// <summary>Posts a named form from a tab that's older than the page's current state.</summary>
    public static Task<HttpResponseMessage> SubmitEarlierForm(
        this HttpClient browser, string address, string form, params (string Name, string Value)[] fields) =>
        browser.Post(address, [("_handler", form), .. fields]);

    /// <summary>Posts fields as a page of another site would.</summary>
    public static async Task<HttpResponseMessage> PostFromAnotherSite(
        this HttpClient browser, string address, params (string Name, string Value)[] fields)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, address)
        {
            Content = new FormUrlEncodedContent(fields.Select(field => KeyValuePair.Create(field.Name, field.Value))),
            Headers = { { "Sec-Fetch-Site", "cross-site" } },
        };
        return await browser.SendAsync(request, Cancel);
    }

    /// <summary>Starts a quiz and returns the session's URL.</summary>
    public static async Task<string> StartQuiz(
        this HttpClient browser, string quiz = "distributed-systems-30", string mode = "practice")
    {
        using var answer = await browser.Submit($"/quiz/{quiz}", "form.ways", ("mode", mode));
        Assert.Equal(HttpStatusCode.Redirect, answer.StatusCode);
        return answer.Headers.Location!.PathAndQuery;
    }

    /// <summary>Answers a question on its own page, with one try.</summary>
    public static async Task<IHtmlDocument> Answer(
        this HttpClient browser, string question, params (string Name, string Value)[] fields)
    {
        using var answer = await browser.Submit($"/questions/{question}", "main form", fields);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        return await browser.GiveUp(question, await answer.Page());
    }

    /// <summary>Submits the question card on a page, with the tries and hints that it carries.</summary>
    public static async Task<IHtmlDocument> SubmitCard(
        this HttpClient browser, string question, IHtmlDocument page, params (string Name, string Value)[] fields)
    {
        var hidden = page.QuerySelectorAll("form.question input[type=hidden]")
            .Select(field => (field.GetAttribute("name")!, field.GetAttribute("value")!));
        using var answer = await browser.Post($"/questions/{question}", [.. hidden, .. fields]);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        return await answer.Page();
    }

    /// <summary>Reveals the answer if the card offers another try.</summary>
    public static async Task<IHtmlDocument> GiveUp(this HttpClient browser, string question, IHtmlDocument page) =>
        page.QuerySelector("[name=tried]") is not null && page.QuerySelector(".answer-more") is null
            ? await browser.SubmitCard(question, page, ("help", "reveal"))
            : page;

    /// <summary>Reads the heading of the feedback that a question's page opens on.</summary>
    public static string? ReadVerdict(this IHtmlDocument page)
    {
        var tab = page.QuerySelector("[data-tab] > [checked]")?.ParentElement!.GetAttribute("data-tab");
        var open = tab is null ? "[data-default]" : $"[data-tabs='{tab}']";
        return page.QuerySelector($"{open} > .verdict")?.TextContent;
    }

    /// <summary>Posts fields to an address.</summary>
    public static async Task<HttpResponseMessage> Post(
        this HttpClient browser, string address, params (string Name, string Value)[] fields)
    {
        // Every real form has at least its owner, and an endpoint refuses a request without a body.
        using var content = new FormUrlEncodedContent(
            fields.DefaultIfEmpty((Name: "_owner", Value: ""))
                .Select(field => KeyValuePair.Create(field.Name, field.Value)));
        return await browser.PostAsync(new Uri(address, UriKind.Relative), content, Cancel);
    }
}

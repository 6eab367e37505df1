using System.Net;
using System.Text;
using AngleSharp.Html.Dom;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Library.Questions;

/// <summary>Extension methods for importing questions.</summary>
internal static class Importer
{
    private const string Url = "/questions/import";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>Uploads a file. The response redirects to the preview or shows an error.</summary>
    public static async Task<HttpResponseMessage> Upload(this HttpClient browser, string name, byte[] file)
    {
        var form = (await browser.Page(Url)).QuerySelector("main form[enctype]")!;
        using var content = new MultipartFormDataContent();
        foreach (var field in form.QuerySelectorAll("input[type=hidden]"))
        {
            content.Add(new StringContent(field.GetAttribute("value")!), field.GetAttribute("name")!);
        }

        content.Add(new ByteArrayContent(file), "file", name);
        return await browser.PostAsync(new Uri(Url, UriKind.Relative), content, Cancel);
    }

    /// <summary>Uploads questions as text and returns the preview's URL.</summary>
    public static async Task<string> Previews(this HttpClient browser, string text)
    {
        using var answer = await browser.Upload("quiz.txt", Encoding.UTF8.GetBytes(text));
        Assert.Equal(HttpStatusCode.Redirect, answer.StatusCode);
        return answer.Target()!;
    }

    /// <summary>Imports questions from text and returns their URLs.</summary>
    public static async Task<string[]> Imports(this HttpClient browser, string text)
    {
        using var saved = await browser.Submit(await browser.Previews(text), "main form");
        Assert.Equal("/questions?kept=mine", saved.Target());
        return (await browser.Page("/questions?kept=mine")).OwnQuestions();
    }

    /// <summary>Returns the URLs of the user's own questions on a page.</summary>
    public static string[] OwnQuestions(this IHtmlDocument page) =>
    [
        .. page.QuerySelectorAll("main a[href^='/questions/own/']")
            .Select(link => link.GetAttribute("href")!.Split('?')[0]),
    ];
}

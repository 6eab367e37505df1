using System.Net;
using System.Text;
using AngleSharp.Html.Dom;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Library.Questions;

/// <summary>Somebody with a file of questions.</summary>
internal static class Importer
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>Sends a file; the answer leads to the preview, or says why there is none.</summary>
    public static async Task<HttpResponseMessage> Upload(
        this HttpClient browser, string name, byte[] file, string url = "/questions/import")
    {
        var form = (await browser.Page(url)).QuerySelector("main form[enctype]")!;
        using var content = new MultipartFormDataContent();
        foreach (var field in form.QuerySelectorAll("input[type=hidden]"))
        {
            content.Add(new StringContent(field.GetAttribute("value")!), field.GetAttribute("name")!);
        }

        content.Add(new ByteArrayContent(file), "file", name);
        return await browser.PostAsync(new Uri(url, UriKind.Relative), content, Cancel);
    }

    /// <summary>Sends a text that holds questions, and gives the address of its preview.</summary>
    public static async Task<string> Previews(this HttpClient browser, string text)
    {
        using var answer = await browser.Upload("quiz.txt", Encoding.UTF8.GetBytes(text));
        Assert.Equal(HttpStatusCode.Redirect, answer.StatusCode);
        return answer.Target()!;
    }

    /// <summary>Adds the questions of a text, and gives their addresses.</summary>
    public static async Task<string[]> Imports(this HttpClient browser, string text)
    {
        using var saved = await browser.Submit(await browser.Previews(text), "main form");
        Assert.Equal("/questions?kept=mine", saved.Target());
        return (await browser.Page("/questions?kept=mine")).OwnQuestions();
    }

    /// <summary>The addresses of the own questions that a page lists.</summary>
    public static string[] OwnQuestions(this IHtmlDocument page) =>
        [.. page.QuerySelectorAll("main a[href^='/questions/own/']").Select(link => link.GetAttribute("href")!)];
}

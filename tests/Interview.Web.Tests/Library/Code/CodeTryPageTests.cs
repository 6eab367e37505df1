using System.Text;
using AngleSharp.Html.Dom;
using Interview.Web.Library.Code.Playground;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Library.Code;

[Collection(nameof(SharedApp))]
public sealed class CodeTryPageTests(App app)
{
    private const string Address = "/try/code";
    private const string File = "def check():\n    assert 1 == 2, \"Le café est fermé.\"\n";

    private readonly HttpClient _browser = app.CreateClient();

    [Theory]
    [InlineData("lost-update", "Broken")]
    [InlineData("deadlock", "Stuck")]
    [InlineData("retry", "Broken")]
    public async Task An_example_fails_as_its_title_says_has_a_link_and_stores_nothing(string name, string verdict)
    {
        var users = await app.Count("users");
        var code = (await _browser.Page($"{Address}?example={name}")).QuerySelector("textarea")!.TextContent;

        using var answer = await _browser.Submit(Address, "form.code-sheet", ("code", code));
        var page = await answer.Page();
        var link = new Uri(page.QuerySelector("#run-link")!.GetAttribute("value")!).PathAndQuery;

        Assert.Equal(CodeExamples.All.Single(example => example.Name == name).Text, code);
        Assert.Equal(verdict, page.QuerySelector(".code-mark")!.TextContent);
        Assert.Equal(page.QuerySelector("code-run")!.TextContent, (await _browser.Page(link)).QuerySelector("code-run")!
            .TextContent);
        Assert.Equal(users, await app.Count("users"));
    }

    [Theory]
    [InlineData("utf-8", false, "\n")]
    [InlineData("utf-8", true, "\r\n")]
    [InlineData("utf-16", true, "\r\n")]
    [InlineData("utf-16BE", true, "\r")]
    public async Task A_file_is_read_as_editors_save_it(string name, bool isMarked, string lineEnd)
    {
        var encoding = Encoding.GetEncoding(name);

        var page = await Upload(
            [.. isMarked ? encoding.GetPreamble() : [], .. encoding.GetBytes(File.ReplaceLineEndings(lineEnd))]);

        Assert.Equal(File, page.QuerySelector("textarea")!.TextContent);
        Assert.Contains("Le café est fermé.", page.QuerySelector(".code-head")!.TextContent, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0, "That file is empty.")]
    [InlineData(1_000, "This file isn't UTF-8 text.")]
    [InlineData(100_000, "That file is too large.")]
    public async Task A_file_that_is_no_code_leaves_the_editor_as_it_was(int bytes, string problem)
    {
        var page = await Upload([.. Enumerable.Range(0, bytes).Select(number => (byte)(number * 37))]);

        Assert.StartsWith(problem, page.QuerySelector("#code-status")!.TextContent, StringComparison.Ordinal);
        Assert.Equal("# typed", page.QuerySelector("textarea")!.TextContent);
    }

    [Fact]
    public async Task It_is_listed_and_only_pages_for_writing_code_load_the_editor()
    {
        Assert.NotNull((await _browser.Page("/try")).QuerySelector($"a[href='{Address}']"));
        Assert.NotNull((await _browser.Page("/practice")).QuerySelector("main a[href='/code']"));
        Assert.NotNull((await _browser.Page(Address)).QuerySelector("[data-loads*=code-editor]"));
        Assert.Null((await _browser.Page("/code")).QuerySelector("[data-loads*=code-editor]"));
    }

    private async Task<IHtmlDocument> Upload(byte[] bytes)
    {
        using var form = new MultipartFormDataContent
        {
            { new StringContent("# typed"), "code" },
            { new ByteArrayContent(bytes), "file", "mine.py" },
        };
        foreach (var field in (await _browser.Page(Address)).QuerySelectorAll(".code-sheet [type=hidden]"))
        {
            form.Add(new StringContent(field.GetAttribute("value")!), field.GetAttribute("name")!);
        }

        using var answer = await _browser.PostAsync(
            new Uri(Address, UriKind.Relative), form, TestContext.Current.CancellationToken);
        return await answer.Page();
    }
}

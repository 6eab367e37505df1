using System.Net;
using System.Text.RegularExpressions;
using AngleSharp.Html.Dom;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Site;

[Collection(nameof(SharedApp))]
public sealed partial class MarkupTests(App app)
{
    private readonly HttpClient _browser = app.CreateClient();

    public static TheoryData<string, int> Addresses => new()
    {
        { "/", 200 },
        { "/questions", 200 },
        { "/search?q=quorum", 200 },
        { "/coverage/replication", 200 },
        { "/questions/replication/quorum-overlap", 200 },
        { "/quiz/distributed-systems-30", 200 },
        { "/scenarios", 200 },
        { "/scenarios/quorum", 200 },
        { "/scenarios/quorum?n=3&w=2&r=1&run=yes", 200 },
        { "/try", 200 },
        { "/try/history?example=new-then-old", 200 },
        { "/try/log?example=commit", 200 },
        { "/try/programs?example=lost-update", 200 },
        { "/progress", 200 },
        { "/practice", 200 },
        { "/quiz/exam", 200 },
        { "/plans/interview", 200 },
        { "/guides", 200 },
        { "/guides/replication", 200 },
        { "/guides/replication/lag", 200 },
        { "/mock", 200 },
        { "/designs/url-shortener", 200 },
        { "/designs/consensus", 200 },
        { "/glossary", 200 },
        { "/sources", 200 },
        { "/plans", 200 },
        { "/account/sign-in", 200 },
        { "/account/register", 200 },
        { "/docs", 200 },
        { "/docs/operating", 200 },
        { "/docs/question-files", 200 },
        { "/nowhere", 404 },
        { "/error", 200 },
    };

    [Theory, MemberData(nameof(Addresses))]
    public async Task No_page_has_code_or_style_within_its_markup(string address, int status) =>
        IsPlain(await _browser.Page(address, (HttpStatusCode)status));

    [Fact]
    public async Task Neither_has_a_running_quiz() => IsPlain(await _browser.Page(await _browser.StartQuiz()));

    [Fact]
    public async Task Neither_has_an_answered_card()
    {
        var page = await _browser.Answer("replication/quorum-overlap", ("answer", "0"));

        Assert.NotNull(page.QuerySelector(".answer-reason"));
        IsPlain(page);
    }

    [Theory, MemberData(nameof(Addresses))]
    public async Task Every_file_that_a_page_names_is_there_under_a_name_of_its_version(string address, int status)
    {
        var page = await _browser.Page(address, (HttpStatusCode)status);
        var files = page.Files();
        Assert.InRange(files.Length, 4, int.MaxValue);

        foreach (var file in files)
        {
            Assert.Matches(Fingerprinted(), file);
            using var answer = await _browser.GetAsync(
                new Uri("/" + file, UriKind.Relative), TestContext.Current.CancellationToken);
            Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
            Assert.NotEmpty(await answer.Content.ReadAsByteArrayAsync(TestContext.Current.CancellationToken));
        }
    }

    [Theory, MemberData(nameof(Addresses))]
    [Trait("Category", "Slow")]
    public async Task Every_picture_has_a_text_or_is_hidden_from_readers(string address, int status)
    {
        var page = await _browser.Page(address, (HttpStatusCode)status);

        // Skip nested SVG elements, which are part of the outer image.
        var pictures = page.QuerySelectorAll("svg").Where(picture => picture.ParentElement!.Closest("svg") is null);
        Assert.All(pictures, picture => Assert.True(
            picture.Closest("[aria-hidden=true]") is not null
            || (picture.GetAttribute("role") is "img" or "listbox"
                && picture.GetAttribute("aria-label") is { Length: > 0 })));
        Assert.All(page.QuerySelectorAll("img"), picture => Assert.True(picture.HasAttribute("alt")));
    }

    [Theory, MemberData(nameof(Addresses))]
    public async Task No_id_is_given_twice(string address, int status)
    {
        var page = await _browser.Page(address, (HttpStatusCode)status);

        var ids = page.QuerySelectorAll("[id]").Select(element => element.Id!).ToList();
        Assert.Equal(ids.Distinct(StringComparer.Ordinal), ids);
    }

    private static void IsPlain(IHtmlDocument page)
    {
        Assert.All(page.QuerySelectorAll("script"), script => Assert.True(script.HasAttribute("src")));
        Assert.Empty(page.QuerySelectorAll("style, iframe, object, embed, [srcdoc]"));

        // Races, sequences, and bars have style attributes, which contain only numbers of their own.
        var styled = page.QuerySelectorAll(
            "[style]:not([data-race] *, .race *, .sentence, .quiz-progress *, .score-scale, .score-goal, .ring)");
        Assert.All(styled, element => Assert.Contains(
            element.ClassList, name => name.StartsWith("mud-", StringComparison.Ordinal)));
        Assert.All(page.All.SelectMany(element => element.Attributes), attribute =>
        {
            Assert.DoesNotMatch("^on", attribute.Name);
            Assert.DoesNotMatch(@"^\s*javascript:", attribute.Value);
        });
    }

    [GeneratedRegex(
        @"\.[a-z0-9]{10}\.(styles\.)?(css|js|svg)$|\?v=[\d.]+$", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Fingerprinted();
}

using System.Net;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Site;

[Collection(nameof(SharedApp))]
public sealed class ProtocolTests(App app)
{
    private const string Elsewhere = "https://elsewhere.example";

    private readonly HttpClient _browser = app.CreateClient();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("GET", "/")]
    [InlineData("GET", "/search/results?q=quorum")]
    [InlineData("OPTIONS", "/api/v1/openapi.json")]
    [InlineData("OPTIONS", "/account/sign-in")]
    public async Task No_other_site_may_read_an_answer(string method, string address)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), address);
        request.Headers.Add("Origin", Elsewhere);
        request.Headers.Add("Access-Control-Request-Method", "POST");

        using var answer = await _browser.SendAsync(request, Cancel);

        Assert.DoesNotContain(answer.Headers, header =>
            header.Key.StartsWith("Access-Control-", StringComparison.OrdinalIgnoreCase));
    }

    [Fact]
    public async Task A_request_is_not_sent_back_to_who_asks_for_a_trace()
    {
        using var request = new HttpRequestMessage(HttpMethod.Trace, "/");
        request.Headers.Add("X-Secret", "only-for-the-server");

        using var answer = await _browser.SendAsync(request, Cancel);

        Assert.False(answer.IsSuccessStatusCode);
        Assert.DoesNotContain(
            "only-for-the-server", await answer.Content.ReadAsStringAsync(Cancel), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/.git/config")]
    [InlineData("/appsettings.json")]
    [InlineData("/interview.db")]
    [InlineData("/images/")]
    public async Task What_lies_beside_the_pages_is_not_served(string address)
    {
        using var answer = await _browser.GetAsync(new Uri(address, UriKind.Relative), Cancel);

        Assert.Equal(HttpStatusCode.NotFound, answer.StatusCode);
    }

    [Theory]
    [InlineData("/", "text/html")]
    [InlineData("/nowhere", "text/html")]
    [InlineData("/search/results?q=quorum", "text/html")]
    public async Task A_text_says_what_it_is_and_how_it_is_encoded(string address, string type)
    {
        using var answer = await _browser.GetAsync(new Uri(address, UriKind.Relative), Cancel);

        var content = answer.Content.Headers.ContentType!;
        Assert.Equal((type, "utf-8"), (content.MediaType, content.CharSet));
    }
}

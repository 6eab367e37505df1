using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Hiring.Api;

/// <summary>An API client that authenticates with a team's key.</summary>
internal sealed class ApiClient(HttpClient client)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>Creates an API key as the owner, and returns a client that uses it.</summary>
    public static async Task<ApiClient> Create(App app, Member owner, string team, params string[] scopes)
    {
        using var created = await owner.Sends(
            $"{team}/integrations", "create", [("name", "Careers page"), .. scopes.Select(scope => ("scope", scope))]);
        var key = (await created.Page()).QuerySelector("#api-key")!.GetAttribute("value")!;
        var client = app.CreateClient();
        client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", key);
        return new ApiClient(client);
    }

    /// <summary>Sends a request, asserts its status, and returns the JSON response.</summary>
    public async Task<JsonElement> Sends(
        HttpMethod method, string path, HttpStatusCode status, object? body = null, string? requestKey = null)
    {
        using var request = new HttpRequestMessage(method, new Uri($"/api/v1{path}", UriKind.Relative));
        request.Content = body is null ? null : JsonContent.Create(body);
        if (requestKey is not null)
        {
            request.Headers.Add("Idempotency-Key", requestKey);
        }

        using var answer = await client.SendAsync(request, Cancel);
        var text = await answer.Content.ReadAsStringAsync(Cancel);
        Assert.True(answer.StatusCode == status, $"{method} {path} answers {(int)answer.StatusCode}: {text}");
        Assert.True(answer.Headers.CacheControl?.NoStore, $"{method} {path} may be cached.");
        if ((int)status >= 400)
        {
            Assert.Equal("application/problem+json", answer.Content.Headers.ContentType?.MediaType);
            Assert.Contains("\"detail\":", text, StringComparison.Ordinal);
        }

        return text.Length == 0 ? default : JsonSerializer.Deserialize<JsonElement>(text);
    }

    public Task<JsonElement> Gets(string path, HttpStatusCode status = HttpStatusCode.OK) =>
        Sends(HttpMethod.Get, path, status);
}

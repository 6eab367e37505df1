using System.Net;
using AngleSharp.Html.Parser;

namespace Interview.EndToEnd.Tests.EveryPage;

/// <summary>A browser without scripts. Its cookies change only when it signs in, so no form can sign it out.</summary>
internal sealed class FormClient(Uri site) : IDisposable
{
    private readonly CookieContainer _cookies = new();

    private readonly HttpClient _client =
        new(new SocketsHttpHandler { UseCookies = false, AllowAutoRedirect = false }) { BaseAddress = site };

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async Task<IReadOnlyList<FoundForm>> ListForms(string address)
    {
        using var request = CreateRequest(HttpMethod.Get, address);
        using var response = await _client.SendAsync(request, Cancel);
        Assert.True((int)response.StatusCode < 500, $"{address} failed.");
        var page = new HtmlParser().ParseDocument(await response.Content.ReadAsStringAsync(Cancel));
        return [.. FoundForm.List(page, address)];
    }

    public async Task<bool> IsSignedIn()
    {
        using var request = CreateRequest(HttpMethod.Get, "/account");
        using var response = await _client.SendAsync(request, Cancel);
        return response.StatusCode == HttpStatusCode.OK;
    }

    /// <summary>Sends one of a page's forms, and keeps the cookies that it sets.</summary>
    public async Task Enter(string address, string name, params (string Name, string Value)[] fields)
    {
        var form = (await ListForms(address)).First(form => form.Name == name);
        var kept = form.Fields.ExceptBy(fields.Select(field => field.Name), field => field.Key, StringComparer.Ordinal);
        using var response = await Send(
            form with { Fields = [.. kept, .. fields.Select(field => KeyValuePair.Create(field.Name, field.Value))] });
        Assert.Equal(HttpStatusCode.Redirect, response.StatusCode);
        foreach (var cookie in response.Headers.GetValues("Set-Cookie"))
        {
            _cookies.SetCookies(site, cookie);
        }
    }

    /// <summary>Posts a form, and returns the status.</summary>
    public async Task<HttpStatusCode> Post(FoundForm form, params (string Name, string Value)[] headers)
    {
        using var response = await Send(form, headers);
        return response.StatusCode;
    }

    public void Dispose() => _client.Dispose();

    private async Task<HttpResponseMessage> Send(FoundForm form, params (string Name, string Value)[] headers)
    {
        using var request = CreateRequest(HttpMethod.Post, form.Action);
        request.Content = new FormUrlEncodedContent(form.Fields);
        foreach (var (name, value) in headers)
        {
            request.Headers.Add(name, value);
        }

        return await _client.SendAsync(request, Cancel);
    }

    private HttpRequestMessage CreateRequest(HttpMethod method, string address)
    {
        var request = new HttpRequestMessage(method, address);
        request.Headers.TryAddWithoutValidation("Cookie", _cookies.GetCookieHeader(site));
        return request;
    }
}

using System.Security.Claims;
using Interview.Web.Accounts.Access;
using Microsoft.AspNetCore.Http.Features;

namespace Interview.Web.Site.Hosting.Warmup;

/// <summary>Requests pages within the process, which compiles their code and queries.</summary>
internal sealed class WarmupClient(IHttpContextFactory contexts)
{
    public RequestDelegate? Pipeline { get; set; }

    /// <summary>Requests a page as a visitor who has saved nothing.</summary>
    public Task Get(string url) => Get(url, new ClaimsIdentity());

    /// <summary>Requests a page as a learner who isn't in the database, which also runs a learner's queries.</summary>
    public Task GetAsLearner(string url) =>
        Get(url, new ClaimsIdentity([new Claim(ClaimTypes.NameIdentifier, $"{Guid.NewGuid()}")]));

    private async Task Get(string url, ClaimsIdentity identity)
    {
        var address = new Uri($"http://localhost{url}");
        var context = contexts.Create(new DefaultHttpContext().Features);
        try
        {
            context.Request.Method = HttpMethods.Get;
            context.Request.Scheme = address.Scheme;
            context.Request.Host = new HostString(address.Host);
            context.Request.Path = PathString.FromUriComponent(address);
            context.Request.QueryString = QueryString.FromUriComponent(address);
            context.User = new ClaimsPrincipal(identity);
            context.Features.Set(AccountCookieFeature.Present); // a site that requires a sign-in warms up, too
            await Pipeline!(context);
        }
        finally
        {
            if (context.Features.Get<IServiceProvidersFeature>() is IAsyncDisposable scope)
            {
                await scope.DisposeAsync();
            }

            contexts.Dispose(context);
        }
    }
}

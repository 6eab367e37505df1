using System.Security.Claims;
using Interview.Web.Accounts.Access;
using Microsoft.AspNetCore.Http.Features;

namespace Interview.Web.Site.Hosting.Warmup;

/// <summary>Requests pages within the process, which compiles their code and queries.</summary>
internal sealed class WarmupClient(IHttpContextFactory contexts)
{
    public RequestDelegate? Pipeline { get; set; }

    /// <summary>Requests a page as a learner who isn't in the database. A GET stores nothing for them.</summary>
    public async Task Get(string path)
    {
        var context = contexts.Create(new DefaultHttpContext().Features);
        try
        {
            context.Request.Method = HttpMethods.Get;
            context.Request.Scheme = Uri.UriSchemeHttp;
            context.Request.Host = new HostString("localhost");
            context.Request.Path = path;
            context.User = new(new ClaimsIdentity([new Claim(ClaimTypes.NameIdentifier, $"{Guid.NewGuid()}")]));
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

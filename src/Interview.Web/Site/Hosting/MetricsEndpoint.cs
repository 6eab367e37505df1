using System.Security.Cryptography;
using System.Text;
using Interview.Web.Shared.Configuration;

namespace Interview.Web.Site.Hosting;

/// <summary>Lets Prometheus fetch the metrics, with the bearer token of <c>Metrics:Token</c>.</summary>
internal static class MetricsEndpoint
{
    public const string Path = "/metrics";

    private const string Scheme = "Bearer ";
    private const int MinTokenLength = 16;

    /// <summary>The token, or null if the endpoint is disabled.</summary>
    public static string? GetMetricsToken(this IConfiguration configuration)
    {
        var token = configuration["Metrics:Token"]?.Trim();
        if (string.IsNullOrEmpty(token))
        {
            return null;
        }

        var isVisibleAscii = token.All(letter => letter is > ' ' and <= '~');
        if (token.Length < MinTokenLength || !isVisibleAscii)
        {
            throw new SettingException(
                $"Metrics:Token needs at least {MinTokenLength} ASCII characters, and no spaces. "
                + "\"openssl rand -hex 32\" makes one.");
        }

        return token;
    }

    /// <summary>Serves the metrics before cookie authentication runs, so that they don't need the database.</summary>
    public static void UseMetrics(this WebApplication app)
    {
        if (app.Configuration.GetMetricsToken() is not { } token)
        {
            return;
        }

        var expected = Hash(token);
        app.MapWhen(context => context.Request.Path == Path, metrics => metrics
            .Use((context, next) => HasValidToken(context.Request, expected) ? next(context) : Refuse(context.Response))
            .UseOpenTelemetryPrometheusScrapingEndpoint(_ => true));
    }

    private static bool HasValidToken(HttpRequest request, byte[] expected) =>
        request.Headers.Authorization is [{ } header]
        && header.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase)
        && CryptographicOperations.FixedTimeEquals(Hash(header[Scheme.Length..]), expected);

    private static Task Refuse(HttpResponse response)
    {
        response.StatusCode = StatusCodes.Status401Unauthorized;
        response.Headers.WWWAuthenticate = "Bearer";
        return Task.CompletedTask;
    }

    /// <summary>Hashes a token, so that comparison time doesn't reveal its length.</summary>
    private static byte[] Hash(string token) => SHA256.HashData(Encoding.UTF8.GetBytes(token));
}

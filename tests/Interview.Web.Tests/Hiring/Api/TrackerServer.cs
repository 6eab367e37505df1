using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json.Nodes;
using System.Threading.Channels;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Interview.Web.Tests.Hiring.Api;

/// <summary>A fake Greenhouse and Ashby server, based on their documentation.</summary>
internal sealed class TrackerServer : IAsyncDisposable
{
    /// <summary>The only key with which Ashby takes an update.</summary>
    public const string AshbyKey = "0123456789abcdef";

    private static readonly string[] Values =
        ["assessment_status", "assessment_profile_url", "assessment_result", "cancelled_reason"];

    private readonly WebApplication _site;
    private readonly Channel<Call> _calls = Channel.CreateUnbounded<Call>();
    private int _connections;

    public TrackerServer()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.ConfigureKestrel(server => server.Listen(IPAddress.Loopback, 0, port => port.Use(next => line =>
        {
            Interlocked.Increment(ref _connections);
            return next(line);
        })));
        builder.Logging.ClearProviders();
        _site = builder.Build();
        _site.MapPatch("/integrations/testing_partners/take_home_tests/{id}", (HttpRequest request) =>
        {
            _calls.Writer.TryWrite(new Call(request.Path, GetKey(request), Body: null));
            return Results.NoContent();
        });
        _site.MapPost("/assessment.update", (HttpRequest request, JsonObject update) =>
        {
            _calls.Writer.TryWrite(new Call(request.Path, GetKey(request), update));
            var success = GetKey(request) == AshbyKey && IsUpdate(update);
            return new { success, errorInfo = success ? null : new { code = "invalid_input", message = "Invalid" } };
        });
        _site.Start();
    }

    public string Address => _site.Urls.Single();

    /// <summary>How many connections were opened to it.</summary>
    public int Connections => Volatile.Read(ref _connections);

    /// <summary>Returns and clears the recorded calls.</summary>
    public List<Call> Calls()
    {
        var calls = new List<Call>();
        while (_calls.Reader.TryRead(out var call))
        {
            calls.Add(call);
        }

        return calls;
    }

    /// <summary>Whether it follows Ashby's schema of <c>assessment.update</c>.</summary>
    public static bool IsUpdate(JsonNode update) =>
        Guid.TryParse((string?)update["assessment_id"], out _)
        && (long?)update["timestamp"] > DateTimeOffset.UnixEpoch.AddYears(50).ToUnixTimeMilliseconds()
        && (update["assessment_status"] ?? update["cancelled_reason"]) is not null
        && (update["assessment_result"] is null || (string?)update["assessment_profile_url"]?["type"] == "url")
        && update.AsObject().Where(field => Values.Contains(field.Key)).Select(field => field.Value)
            .Concat(update["metadata"]?.AsArray() ?? [])
            .All(IsValue);

    public ValueTask DisposeAsync() => _site.DisposeAsync();

    private static bool IsValue(JsonNode? value) =>
        value?["identifier"] is not null && value["label"] is not null && value["value"] is not null
        && (string?)value["type"] is "numeric_score" or "numeric_duration_minutes" or "url" or "string";

    private static string GetKey(HttpRequest request) =>
        AuthenticationHeaderValue.Parse(request.Headers.Authorization!) is { Scheme: "Basic", Parameter: { } text }
        && Encoding.UTF8.GetString(Convert.FromBase64String(text)) is [.. var key, ':']
            ? key
            : "";

    /// <summary>A request that arrived.</summary>
    internal sealed record Call(string Path, string Key, JsonNode? Body);
}

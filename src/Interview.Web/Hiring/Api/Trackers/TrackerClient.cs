using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using Interview.Data.Hiring.Integrations;
using Interview.Data.Hiring.Webhooks;
using Interview.Web.Hiring.Webhooks;
using Interview.Web.Shared.Configuration;

namespace Interview.Web.Hiring.Api.Trackers;

/// <summary>Sends statuses and results to applicant tracking systems, with the same URL checks as webhooks.</summary>
internal sealed class TrackerClient(
    TrackerConnections connections,
    TrackedResults results,
    WebhookClient client,
    AshbyUrl ashby,
    SiteUrl site,
    TimeProvider time)
{
    private const int MaxErrorCodeLength = 100;

    private static readonly DeliveryOutcome Gone =
        new(HasArrived: false, "The candidate or the connection is gone") { IsGone = true };

    /// <summary>Sends the candidate's current state, so that a retry doesn't undo a later update.</summary>
    public async Task<DeliveryOutcome> Send(DueDelivery delivery, CancellationToken cancel) =>
        await connections.PrepareCall(delivery, cancel) switch
        {
            { Tracker: Tracker.Ashby } call =>
                await NotifyAshby(call, site.Address ?? new Uri(delivery.Address), cancel),
            { Address: { } address } call => await NotifyGreenhouse(call, address, cancel),
            _ => Gone,
        };

    /// <summary>The request has no body. Greenhouse responds by fetching the status.</summary>
    private async Task<DeliveryOutcome> NotifyGreenhouse(TrackerCall call, string address, CancellationToken cancel)
    {
        using var request = CreateRequest(HttpMethod.Patch, new Uri(address), call);
        return await client.Send(request, refusal: null, cancel);
    }

    private async Task<DeliveryOutcome> NotifyAshby(TrackerCall call, Uri siteUrl, CancellationToken cancel)
    {
        var caller = new CallerIdentity(call.Caller.Key, call.Caller.TeamId);
        var now = time.GetUtcNow();
        if (await results.Find(caller, call.Candidate, cancel) is not { } result)
        {
            return Gone;
        }

        using var request = CreateRequest(HttpMethod.Post, ashby.Update, call);
        request.Content = new StringContent(
            JsonSerializer.Serialize(AshbyUpdate.Of(result, now, siteUrl), JsonSerializerOptions.Web),
            new MediaTypeHeaderValue("application/json"));
        return await client.Send(request, ParseAshbyError, cancel);
    }

    private static HttpRequestMessage CreateRequest(HttpMethod method, Uri address, TrackerCall call) =>
        new(method, address)
        {
            Headers =
            {
                Authorization = new("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes($"{call.Secret}:"))),
                UserAgent = { new ProductInfoHeaderValue("Interview", productVersion: null) },
            },
        };

    /// <summary>Ashby reports errors with status 200.</summary>
    private static string? ParseAshbyError(string body)
    {
        try
        {
            return JsonSerializer.Deserialize<AshbyResponse>(body, JsonSerializerOptions.Web) switch
            {
                { Success: false, ErrorInfo.Code: { Length: > 0 and <= MaxErrorCodeLength } code } =>
                    $"Ashby refused the update ({code})",
                { Success: false } => "Ashby refused the update",
                _ => null,
            };
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private sealed record AshbyResponse(bool? Success, ErrorInfo? ErrorInfo);

    /// <summary>Only the code is kept: the message may name a candidate.</summary>
    private sealed record ErrorInfo(string? Code);
}

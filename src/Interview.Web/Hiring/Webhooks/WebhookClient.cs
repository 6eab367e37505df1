using System.Net;
using System.Net.Sockets;
using System.Text;
using Interview.Data.Hiring.Webhooks;
using StandardWebhooks;

namespace Interview.Web.Hiring.Webhooks;

/// <summary>Sends events to a team's webhook URL, signed according to Standard Webhooks.</summary>
internal sealed class WebhookClient : IDisposable
{
    private const int TimeoutSeconds = 15;
    private const int MaxBodyBytes = 1024 * 1024;

    private readonly WebhookUrlPolicy _urlPolicy;
    private readonly TimeProvider _time;
    private readonly HttpClient _client;

    public WebhookClient(WebhookUrlPolicy addresses, TimeProvider time)
    {
        _urlPolicy = addresses;
        _time = time;
        _client = new HttpClient(new SocketsHttpHandler
        {
            // Redirects and proxies would bypass the check on the destination.
            AllowAutoRedirect = false,
            UseProxy = false,
            UseCookies = false,
            ConnectCallback = Connect,
            PooledConnectionLifetime = TimeSpan.FromMinutes(1),
        })
        {
            Timeout = TimeSpan.FromSeconds(TimeoutSeconds),
            MaxResponseContentBufferSize = MaxBodyBytes,
        };
    }

    /// <summary>Sends an event and returns the delivery outcome.</summary>
    public async Task<DeliveryOutcome> Send(DueDelivery delivery, CancellationToken cancel)
    {
        using var request = CreateRequest(new Uri(delivery.Address), delivery);
        return await Send(request, refusal: null, cancel);
    }

    /// <summary>Sends a request to a URL that a team or its tracking system supplied.</summary>
    /// <param name="refusal">Finds an error in a body that came with status 2xx; null to read no body.</param>
    public async Task<DeliveryOutcome> Send(
        HttpRequestMessage request, Func<string, string?>? refusal, CancellationToken cancel)
    {
        if (_urlPolicy.Parse(request.RequestUri?.AbsoluteUri) is null)
        {
            return new DeliveryOutcome(HasArrived: false, "This address isn't allowed anymore");
        }

        try
        {
            var completion = refusal is null
                ? HttpCompletionOption.ResponseHeadersRead
                : HttpCompletionOption.ResponseContentRead;
            using var response = await _client.SendAsync(request, completion, cancel);
            if (!response.IsSuccessStatusCode || refusal is null)
            {
                return ToOutcome(response);
            }

            var body = Encoding.UTF8.GetString(await response.Content.ReadAsByteArrayAsync(cancel));
            var error = refusal(body);
            return error is null ? ToOutcome(response) : new DeliveryOutcome(HasArrived: false, error);
        }
        catch (HttpRequestException)
        {
            return new DeliveryOutcome(HasArrived: false, "Couldn't connect");
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return new DeliveryOutcome(HasArrived: false, $"No answer within {TimeoutSeconds} seconds");
        }
    }

    public void Dispose() => _client.Dispose();

    private DeliveryOutcome ToOutcome(HttpResponseMessage response)
    {
        var retryAfter = response.Headers.RetryAfter;
        return new DeliveryOutcome(response.IsSuccessStatusCode, $"Answered {(int)response.StatusCode}")
        {
            IsGone = response.StatusCode == HttpStatusCode.Gone,
            RetryAfter = retryAfter?.Delta ?? (retryAfter?.Date - _time.GetUtcNow()) ?? TimeSpan.Zero,
        };
    }

    private HttpRequestMessage CreateRequest(Uri address, DueDelivery delivery)
    {
        var id = $"msg_{delivery.Id:n}";
        var now = _time.GetUtcNow();
        return new HttpRequestMessage(HttpMethod.Post, address)
        {
            Content = new StringContent(delivery.Body, Encoding.UTF8, "application/json"),
            Headers =
            {
                { "webhook-id", id },
                { "webhook-timestamp", $"{now.ToUnixTimeSeconds()}" },
                { "webhook-signature", new StandardWebhook(delivery.Secret).Sign(id, now, delivery.Body) },
            },
        };
    }

    /// <summary>
    /// Connects only to the IP addresses that were validated, because DNS records can change at any time.
    /// </summary>
    private async ValueTask<Stream> Connect(SocketsHttpConnectionContext context, CancellationToken cancel)
    {
        var servers = await Dns.GetHostAddressesAsync(context.DnsEndPoint.Host, cancel);
        if (!servers.All(_urlPolicy.Allows))
        {
            throw new HttpRequestException("The URL resolves to a private IP address.");
        }

        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(servers, context.DnsEndPoint.Port, cancel);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}

using System.Net.WebSockets;
using System.Text;
using System.Text.Json;
using Interview.Web.Site.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Interview.Web.Tests.Site;

public sealed class StatefulReconnectTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>A send that waits can collide with SignalR's acknowledgment timer, which ends the circuit.</summary>
    [Fact]
    public async Task Large_messages_do_not_wait_for_a_browser_that_is_too_busy_to_read()
    {
        var wasAborted = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.Services.AddSingleton(wasAborted).AddSignalR(StatefulReconnects.ConfigureHub);
        await using var server = builder.Build();
        server.Urls.Add("http://127.0.0.1:0");
        server.MapHub<RenderHub>("/hub").Add(StatefulReconnects.ConfigureEndpoint);
        await server.StartAsync(Cancel);

        using var socket = await Connect(new Uri(server.Urls.Single()).Authority);
        await Send(socket, """{"protocol":"json","version":2}""");
        await Send(socket, """{"type":1,"target":"Render","arguments":[]}""");

        Assert.False(await wasAborted.Task.WaitAsync(TimeSpan.FromMinutes(2), Cancel));
    }

    private static async Task<ClientWebSocket> Connect(string host)
    {
        using var client = new HttpClient();
        var url = new Uri($"http://{host}/hub/negotiate?negotiateVersion=1&useStatefulReconnect=true");
        using var response = await client.PostAsync(url, content: null, Cancel);
        var terms = await response.Content.ReadFromJsonAsync<JsonElement>(Cancel);
        Assert.True(terms.GetProperty("useStatefulReconnect").GetBoolean());
        var socket = new ClientWebSocket();
        await socket.ConnectAsync(new Uri($"ws://{host}/hub?id={terms.GetProperty("connectionToken")}"), Cancel);
        return socket;
    }

    private static Task Send(ClientWebSocket socket, string json) =>
        socket.SendAsync(Encoding.UTF8.GetBytes($"{json}\u001e"), WebSocketMessageType.Text, true, Cancel);

    public sealed class RenderHub(TaskCompletionSource<bool> wasAborted) : Hub
    {
        /// <summary>Sends more than the operating system's socket buffers hold.</summary>
        public async Task Render()
        {
            for (var batch = 0; batch < 12; batch++)
            {
                await Clients.Caller.SendAsync("Batch", new string('x', 1_000_000), CancellationToken.None);
            }

            wasAborted.SetResult(Context.ConnectionAborted.IsCancellationRequested);
        }
    }
}

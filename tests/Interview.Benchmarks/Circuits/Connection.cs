using System.Net;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json;

namespace Interview.Benchmarks.Circuits;

/// <summary>A SignalR connection to a site's Blazor hub.</summary>
/// <remarks>
/// A request to <c>/_blazor/negotiate</c> brings the token for a WebSocket to <c>/_blazor</c>. There, both sides
/// first agree on the protocol: a line of JSON that ends with the byte 1E. After that each message is its length (see
/// <see cref="VarInt"/>) and one list of values (see <see cref="MessagePackReader"/>). A message may come in pieces,
/// and several at once.
/// </remarks>
internal sealed class Connection : IDisposable
{
    private const byte EndOfLine = 0x1E;
    private const string Protocol = """{"protocol":"blazorpack","version":1}""" + "\u001e";

    private readonly ClientWebSocket _socket = new();
    private readonly SemaphoreSlim _turn = new(1);
    private byte[] _buffer = new byte[4096];
    private int _filled;

    /// <summary>Connects for a visitor.</summary>
    /// <param name="visitor">The visitor whose cookies and IP address to use.</param>
    public async Task Open(Uri site, Visitor visitor, CancellationToken cancel)
    {
        _socket.Options.SetRequestHeader("Origin", site.GetLeftPart(UriPartial.Authority));
        var token = await Negotiate(visitor, cancel);
        var address = new UriBuilder(site) { Scheme = "ws", Path = "/_blazor", Query = $"id={token}" }.Uri;
        await UntilLost(() => _socket.ConnectAsync(address, visitor.Client, cancel), cancel);
        await Send(Encoding.UTF8.GetBytes(Protocol), WebSocketMessageType.Text, cancel);
        await Receive(cancel);
        if (_buffer[_filled - 1] != EndOfLine)
        {
            throw new NotMeasuredException("The server does not agree on the protocol.");
        }

        _filled = 0;
    }

    /// <summary>Sends a message.</summary>
    public async Task Send(object?[] message, CancellationToken cancel)
    {
        var body = MessagePackWriter.Bytes(message);
        byte[] bytes = [.. VarInt.Write(body.Length), .. body];
        await _turn.WaitAsync(cancel);
        try
        {
            await Send(bytes, WebSocketMessageType.Binary, cancel);
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>Yields messages as they arrive.</summary>
    public async IAsyncEnumerable<object?[]> Messages(
        [System.Runtime.CompilerServices.EnumeratorCancellation] CancellationToken cancel)
    {
        while (true)
        {
            while (Next() is { } message)
            {
                yield return message;
            }

            await Receive(cancel);
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _socket.Dispose();
        _turn.Dispose();
    }

    private static async Task<string> Negotiate(Visitor visitor, CancellationToken cancel)
    {
        using var answer = await visitor.Client.PostAsync("/_blazor/negotiate?negotiateVersion=1", null, cancel);
        if (answer.StatusCode == HttpStatusCode.ServiceUnavailable)
        {
            throw new LostConnectionException("The server is about to stop.");
        }

        using var offer = JsonDocument.Parse(await answer.EnsureSuccessStatusCode().Content.ReadAsStringAsync(cancel));
        return Uri.EscapeDataString(offer.RootElement.GetProperty("connectionToken").GetString()!);
    }

    /// <summary>A socket that's aborted during a send reports a cancellation, although there was none.</summary>
    private static async Task UntilLost(Func<Task> work, CancellationToken cancel)
    {
        try
        {
            await work();
        }
        catch (Exception reason)
            when (reason is WebSocketException
                || (reason is OperationCanceledException && !cancel.IsCancellationRequested))
        {
            throw new LostConnectionException(reason.Message);
        }
    }

    private Task Send(byte[] bytes, WebSocketMessageType type, CancellationToken cancel) =>
        UntilLost(() => _socket.SendAsync(bytes, type, endOfMessage: true, cancel), cancel);

    /// <summary>Removes and returns the first buffered message, or null if it's incomplete.</summary>
    private object?[]? Next()
    {
        var length = VarInt.Read(_buffer.AsSpan(0, _filled), out var lengthBytes);
        var end = lengthBytes + length;
        if (lengthBytes == 0 || end > _filled)
        {
            return null;
        }

        var message = (object?[])new MessagePackReader(_buffer.AsSpan(lengthBytes, length)).Read()!;
        _buffer.AsSpan(end, _filled - end).CopyTo(_buffer);
        _filled -= end;
        return message;
    }

    private async Task Receive(CancellationToken cancel)
    {
        if (_filled == _buffer.Length)
        {
            Array.Resize(ref _buffer, 2 * _filled);
        }

        await UntilLost(Fill, cancel);

        async Task Fill()
        {
            var received = await _socket.ReceiveAsync(_buffer.AsMemory(_filled), cancel);
            _filled += received.MessageType != WebSocketMessageType.Close
                ? received.Count
                : throw new LostConnectionException($"The server closed the connection: {_socket.CloseStatus}");
        }
    }
}

using Interview.Playback.Drawing;

namespace Interview.Playback.Narrators.Rings;

/// <summary>
/// Servers and a few of their keys, on a ring or in buckets, beside each server's share. The servers appear until time
/// 1, the keys until 2, and their owners until 3. A server joins or leaves until 4, and keys move until 5.
/// </summary>
/// <param name="Servers">The servers from before and after the change. All else refers to them by index.</param>
/// <param name="Followed">The index of the key to highlight.</param>
internal sealed record RingScene(
    IReadOnlyList<RingScene.Server> Servers, IReadOnlyList<RingScene.Key> Keys, int Followed) : StageScene
{
    public const int PlacedAt = 3;
    public const int ChangedAt = 4;
    public const int MovedAt = 5;

    public override string Kind => "ring";

    /// <summary>The server that joins or leaves, if any.</summary>
    public int? Changed { get; init; }

    public bool Adds { get; init; }

    /// <summary>How a key finds its server, before and after the change.</summary>
    public required IReadOnlyList<string> Rules { get; init; }

    /// <summary>The heading of the shares.</summary>
    public required string ShareTitle { get; init; }

    /// <summary>Each server's points in clockwise order, if the scheme is a ring with few enough.</summary>
    public IReadOnlyList<Point>? Points { get; init; }

    /// <summary>
    /// For a ring with more points, the owners of evenly spaced positions before and after the change.
    /// </summary>
    public IReadOnlyList<IReadOnlyList<int>>? Bands { get; init; }

    /// <summary>The button that adds a server, if there's no change yet.</summary>
    public NewServer? Addition { get; init; }

    /// <summary>Returns the scene with each key and each share as it is before the change.</summary>
    public RingScene OmitMoves() => this with
    {
        Servers =
        [
            .. Servers.Select(server => new Server(
                server.Name, server.Before, server.Before, server.Before, Needless: 0, IsOverloaded: false, null)),
        ],
        Keys = [.. Keys.Select(key => key with { After = key.Before })],
        Bands = Bands is null ? null : [Bands[0], Bands[0]],
    };

    /// <summary>A server and its shares of all keys.</summary>
    /// <param name="Kept">The share that it has both before and after.</param>
    /// <param name="Needless">The share that it gets from another server, although both stay.</param>
    /// <param name="IsOverloaded">Whether it ends up with too many keys.</param>
    internal sealed record Server(
        string Name, double Before, double After, double Kept, double Needless, bool IsOverloaded, TapTarget? Target);

    /// <summary>A key, its position as a fraction of the ring, and its server before and after the change.</summary>
    internal sealed record Key(string Name, double At, int Before, int After);

    internal sealed record Point(double At, int Server);

    /// <summary>The position of the next server's first point.</summary>
    internal sealed record NewServer(double At, TapTarget Target);
}

namespace Interview.Simulation.Histories.Sessions;

/// <summary>A session's read or write, with its position in the store's write order.</summary>
/// <param name="Client">The client that owns the session.</param>
/// <param name="IsWrite">Whether it is a write; otherwise a read.</param>
/// <param name="Key">The key that is accessed.</param>
/// <param name="Position">
/// For a write, its one-based position among all writes, such as a log index. For a read, the position of the latest
/// write that it saw for the key, or 0.
/// </param>
internal sealed record SessionOperation(string Client, bool IsWrite, string Key, long Position)
{
    /// <summary>Creates a write at a position in the store's write order.</summary>
    /// <param name="client">The client that owns the session.</param>
    /// <param name="key">The key that is accessed.</param>
    /// <param name="position">The one-based position among all writes.</param>
    public static SessionOperation Write(string client, string key, long position) =>
        new(client, IsWrite: true, key, position);

    /// <summary>Creates a read that observed the write at a given position.</summary>
    /// <param name="client">The client that owns the session.</param>
    /// <param name="key">The key that is accessed.</param>
    /// <param name="position">The position of the newest write of the key that it saw, or 0.</param>
    public static SessionOperation Read(string client, string key, long position) =>
        new(client, IsWrite: false, key, position);
}

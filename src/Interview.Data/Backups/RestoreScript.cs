namespace Interview.Data.Backups;

/// <summary>Edits the SQL script that pg_restore generates from a backup.</summary>
internal static class RestoreScript
{
    /// <summary>The settings come first, before any data that might look like one.</summary>
    private const int HeaderBytes = 1024;

    /// <summary>
    /// Comments out a setting that pg_restore has written since version 17 and that older servers reject.
    /// </summary>
    public static async Task AdaptForOlderServers(string script, CancellationToken cancel)
    {
        using var file = File.OpenHandle(script, FileMode.Open, FileAccess.ReadWrite);
        var head = new byte[HeaderBytes];
        var read = await RandomAccess.ReadAsync(file, head, fileOffset: 0, cancel);
        var lineBreak = head.AsSpan(0, read).IndexOf("\nSET transaction_timeout = 0;"u8);
        if (lineBreak >= 0)
        {
            await RandomAccess.WriteAsync(file, "-- "u8.ToArray(), lineBreak + 1, cancel);
        }
    }
}

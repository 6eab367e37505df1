using System.IO.Compression;

namespace Interview.Exchange.Limits;

/// <summary>Reads untrusted input with size limits, so that a small file can't exhaust memory.</summary>
public static class LimitedReader
{
    public const string NotEnoughMemory = "The file is too large for the available memory. Split it.";

    private const int MaxEntries = 10_000;
    private const int MaxRatio = 200;
    private const int Megabyte = 1024 * 1024;

    /// <summary>The size of the heap, in bytes.</summary>
    public static long AvailableMemory { get; } = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;

    /// <summary>The maximum size of a file, packed or not: 64 MB, or a twelfth of a small heap.</summary>
    internal static int MaxBytes { get; } = (int)Math.Min(64, AvailableMemory / 12 / Megabyte) * Megabyte;

    /// <summary>The bytes of a file.</summary>
    internal static byte[] Bytes(Stream input)
    {
        if (GetWholeBuffer(input) is { } buffer && buffer.Length <= MaxBytes)
        {
            return buffer;
        }

        var capacity = input.CanSeek ? (int)Math.Min(input.Length, MaxBytes) : 0;
        var tooLarge = $"The file is larger than {MaxBytes / Megabyte} MB.";
        return ReadAll(new CappedStream(input, MaxBytes, tooLarge), capacity);
    }

    /// <summary>Wraps a file in a stream that <see cref="Bytes"/> doesn't have to copy.</summary>
    public static MemoryStream AsStream(byte[] bytes) =>
        new(bytes, 0, bytes.Length, writable: false, publiclyVisible: true);

    /// <summary>Decodes a file and normalizes its line endings to LF.</summary>
    internal static string ReadText(Stream input) => ReadText(Bytes(input));

    /// <summary>Decodes a file and normalizes its line endings to LF.</summary>
    public static string ReadText(byte[] bytes) => SavedText.Read(bytes).ReplaceLineEndings("\n");

    /// <summary>The entries of a zip file by their names, in its order; those that are folders are left out.</summary>
    internal static IReadOnlyList<(string Name, byte[] Bytes)> ReadEntries(Stream input)
    {
        var packed = Bytes(input);
        try
        {
            using var archive = new ZipArchive(new MemoryStream(packed), ZipArchiveMode.Read);
            if (archive.Entries.Count > MaxEntries)
            {
                throw new UnreadableException($"The zip file has more than {MaxEntries} entries.");
            }

            return Unpack(archive, packed.Length);
        }
        catch (InvalidDataException)
        {
            throw new UnreadableException("This isn't a zip file, or it is damaged.");
        }
    }

    /// <summary>Decompresses Zstandard data.</summary>
    /// <param name="packed">The packed bytes.</param>
    /// <param name="maxBytes">The maximum decompressed size, in bytes.</param>
    internal static byte[] DecompressZstandard(byte[] packed, long? maxBytes = null)
    {
        try
        {
            using var stream = new ZstandardStream(new MemoryStream(packed), CompressionMode.Decompress);
            return ReadAll(new CappedStream(stream, maxBytes ?? MaxBytes,
                "Part of this file is too large once it's unpacked."));
        }
        catch (Exception e) when (e is InvalidDataException or IOException)
        {
            throw new UnreadableException("A part of this file is damaged: it cannot be unpacked.");
        }
    }

    // Returns null unless the stream is unread and its content is exactly one array.
    private static byte[]? GetWholeBuffer(Stream input)
    {
        if (input is not MemoryStream { Position: 0, Length: > 0 } memory || !memory.TryGetBuffer(out var buffer))
        {
            return null;
        }

        return buffer.Count == buffer.Array!.Length ? buffer.Array : null;
    }

    private static List<(string Name, byte[] Bytes)> Unpack(ZipArchive archive, long packed)
    {
        // A header can lie about the length, so count the bytes actually unpacked, across all entries.
        var remainingBytes = Math.Min(MaxBytes, packed * MaxRatio);
        var tooLarge = remainingBytes == MaxBytes
            ? $"The zip file unpacks to more than {MaxBytes / Megabyte} MB."
            : "The zip file's compression ratio is too high.";
        var entries = new List<(string, byte[])>();
        foreach (var entry in archive.Entries.Where(entry => !entry.FullName.EndsWith('/')))
        {
            using var stream = entry.Open();
            var bytes = ReadAll(new CappedStream(stream, remainingBytes, tooLarge));
            remainingBytes -= bytes.Length;
            entries.Add((entry.FullName, bytes));
        }

        return entries;
    }

    private static byte[] ReadAll(Stream stream, int capacity = 0)
    {
        using var memory = new MemoryStream(capacity);
        stream.CopyTo(memory);
        return memory.Length == memory.Capacity ? memory.GetBuffer() : memory.ToArray();
    }
}

using System.IO.Compression;
using Interview.Exchange.Items;

namespace Interview.Exchange.Limits;

/// <summary>Writes reproducible zip files.</summary>
internal static class Archive
{
    // The earliest timestamp that zip supports.
    private static readonly DateTimeOffset FixedTimestamp = new(1980, 1, 1, 0, 0, 0, TimeSpan.Zero);

    public static void Add(ZipArchive archive, string name, ReadOnlySpan<byte> bytes)
    {
        var entry = archive.CreateEntry(name);
        entry.LastWriteTime = FixedTimestamp;
        using var stream = entry.Open();
        stream.Write(bytes);
    }

    /// <summary>Adds the pictures of questions, each once, at the path that its address has.</summary>
    public static void AddPictures(ZipArchive archive, IEnumerable<Item> items)
    {
        var pictures = items.SelectMany(item => item.Pictures)
            .DistinctBy(picture => picture.Key, StringComparer.Ordinal);
        foreach (var (address, bytes) in pictures)
        {
            Add(archive, address.TrimStart('/'), bytes);
        }
    }
}

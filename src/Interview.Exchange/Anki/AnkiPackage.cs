using System.IO.Compression;
using System.Text;
using System.Text.Json;
using Interview.Exchange.Limits;

namespace Interview.Exchange.Anki;

/// <summary>
/// An Anki zip file: a collection and numbered images. The newest format compresses each entry separately and lists the
/// image names in Protobuf (Anki, <c>import_export.proto</c>). Older formats use JSON.
/// </summary>
internal sealed class AnkiPackage
{
    /// <summary>The collection that every version of Anki reads.</summary>
    public const string Collection = "collection.anki2";

    /// <summary>The list of the pictures and sounds.</summary>
    public const string Media = "media";

    private const string NewerCollection = "collection.anki21";
    private const string PackedCollection = "collection.anki21b";

    private readonly Dictionary<string, byte[]> _entries;
    private readonly Dictionary<string, string> _numbersByName;
    private readonly bool _isPacked;
    private long _remainingBytes = LimitedReader.MaxBytes;

    private AnkiPackage(Dictionary<string, byte[]> entries)
    {
        _entries = entries;
        _isPacked = entries.ContainsKey(PackedCollection);
        _numbersByName = ReadNumbers();
    }

    /// <summary>The database with the notes.</summary>
    /// <exception cref="UnreadableException">The package has no collection.</exception>
    public byte[] Notes => ReadEntry(PackedCollection)
        ?? _entries.GetValueOrDefault(NewerCollection)
        ?? _entries.GetValueOrDefault(Collection)
        ?? throw new UnreadableException($"The zip file has no {Collection}.");

    /// <summary>Opens a package.</summary>
    public static AnkiPackage Read(byte[] bytes) => new(LimitedReader.ReadEntries(LimitedReader.AsStream(bytes))
        .DistinctBy(entry => entry.Name, StringComparer.Ordinal)
        .ToDictionary(entry => entry.Name, entry => entry.Bytes, StringComparer.Ordinal));

    /// <summary>Returns an image's file name for Anki, which keeps all of a user's media in one folder.</summary>
    /// <param name="address">Its address in the bank.</param>
    public static string GetName(string address) => address.TrimStart('/').Replace('/', '-');

    /// <summary>Writes pictures and the list of their names.</summary>
    public static void AddPictures(ZipArchive archive, IEnumerable<KeyValuePair<string, byte[]>> pictures)
    {
        var names = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (address, bytes) in pictures.DistinctBy(picture => picture.Key, StringComparer.Ordinal))
        {
            var number = $"{names.Count}";
            names[number] = GetName(address);
            Archive.Add(archive, number, bytes);
        }

        Archive.Add(archive, Media, JsonSerializer.SerializeToUtf8Bytes(names));
    }

    /// <summary>Returns the image that notes refer to by this name, or null if it's missing.</summary>
    public byte[]? ReadPicture(string name)
    {
        var number = _numbersByName.GetValueOrDefault(name)
            ?? _numbersByName.GetValueOrDefault(Uri.UnescapeDataString(name));
        return number is null ? null : ReadEntry(number);
    }

    private byte[]? ReadEntry(string name)
    {
        if (!_entries.TryGetValue(name, out var bytes) || !_isPacked)
        {
            return bytes;
        }

        var unpacked = LimitedReader.DecompressZstandard(bytes, _remainingBytes);
        _remainingBytes -= unpacked.Length;
        return unpacked;
    }

    private Dictionary<string, string> ReadNumbers()
    {
        if (ReadEntry(Media) is not { Length: > 0 } list)
        {
            return [];
        }

        return _isPacked ? ParseProtobuf(list) : ParseJson(list);
    }

    private static Dictionary<string, string> ParseProtobuf(byte[] list)
    {
        const int Entry = 1;
        const int Name = 1;
        var names = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (index, entry) in Protobuf.ReadBytes(list, Entry).Index())
        {
            var name = Protobuf.ReadBytes(entry, Name).FirstOrDefault();
            names[Encoding.UTF8.GetString(name ?? [])] = $"{index}";
        }

        return names;
    }

    private static Dictionary<string, string> ParseJson(byte[] list)
    {
        var names = new Dictionary<string, string>(StringComparer.Ordinal);
        try
        {
            using var json = JsonDocument.Parse(list);
            foreach (var entry in json.RootElement.EnumerateObject())
            {
                names[entry.Value.GetString() ?? ""] = entry.Name;
            }
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            throw new UnreadableException("The list of pictures in this deck is damaged.");
        }

        return names;
    }
}

using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Interview.Questions;

namespace Interview.Exchange.Items;

/// <summary>Collects imported images and gives each a unique file name.</summary>
/// <param name="subject">The name of the destination subject.</param>
internal sealed class ImportedPictures(string subject)
{
    private const string DataUrlPrefix = "data:";
    private const string EmbeddedName = "picture";

    private readonly Dictionary<string, (string Name, byte[] Bytes)> _pictures = [with(StringComparer.Ordinal)];

    /// <summary>Decodes Base64, or returns null if the text is invalid.</summary>
    public static byte[]? DecodeBase64(string text)
    {
        // Every four characters encode three bytes.
        var bytes = new byte[(text.Length / 4 * 3) + 3];
        return Convert.TryFromBase64String(text, bytes, out var length) ? bytes[..length] : null;
    }

    /// <summary>
    /// Creates a function that imports each image once and returns its URL in the bank, or null if there is no image.
    /// </summary>
    /// <param name="find">Returns the file for a URL, or null. Not called for embedded images.</param>
    public Func<string, string?> CreateImporter(Func<string, byte[]?> find)
    {
        var newAddresses = new Dictionary<string, string?>(StringComparer.Ordinal);
        return address =>
        {
            if (!newAddresses.TryGetValue(address, out var newAddress))
            {
                newAddress = ImportPicture(address, find);
                newAddresses[address] = newAddress;
            }

            return newAddress;
        };
    }

    /// <summary>Imports an image from a data URL and returns its new URL, or null for any other URL.</summary>
    public string? ImportEmbedded(string address) => ImportPicture(address, _ => null);

    /// <summary>Returns the images for the given URLs, keyed by file name.</summary>
    public ImmutableSortedDictionary<string, ReadOnlyMemory<byte>> GetPictures(
        IEnumerable<string> addresses) => addresses
        .Distinct(StringComparer.Ordinal)
        .Where(_pictures.ContainsKey)
        .Select(address => _pictures[address])
        .ToImmutableSortedDictionary(
            picture => picture.Name, picture => (ReadOnlyMemory<byte>)picture.Bytes, StringComparer.Ordinal);

    private string? ImportPicture(string address, Func<string, byte[]?> find)
    {
        var isEmbedded = address.StartsWith(DataUrlPrefix, StringComparison.OrdinalIgnoreCase);
        var bytes = isEmbedded ? DecodeDataUrl(address[DataUrlPrefix.Length..]) : find(address);
        if (bytes is null || DetectExtension(bytes) is not { } extension)
        {
            return null;
        }

        var name = isEmbedded
            ? ""
            : FileNames.Slugify(Path.GetFileNameWithoutExtension(Uri.UnescapeDataString(address)));
        var file = AppendHash(name, bytes) + extension;
        var newAddress = PictureFile.GetAddress(subject, file);
        _pictures[newAddress] = (file, bytes);
        return newAddress;
    }

    // The hash separates different images with the same name, and merges identical ones.
    private static string AppendHash(string name, byte[] bytes)
    {
        var hash = Convert.ToHexStringLower(SHA256.HashData(bytes))[..8];
        if (name.EndsWith(hash, StringComparison.Ordinal))
        {
            return name;
        }

        return name.Length > 0 ? $"{name}-{hash}" : $"{EmbeddedName}-{hash}";
    }

    // What follows "data:" is the type, perhaps ";base64", a comma, and the picture.
    private static byte[]? DecodeDataUrl(string data)
    {
        var comma = data.IndexOf(',', StringComparison.Ordinal);
        if (comma < 0)
        {
            return null;
        }

        var text = Uri.UnescapeDataString(data[(comma + 1)..]);
        return data[..comma].EndsWith(";base64", StringComparison.OrdinalIgnoreCase)
            ? DecodeBase64(text)
            : Encoding.UTF8.GetBytes(text);
    }

    // Detect the image type from its signature, not its name.
    private static string? DetectExtension(ReadOnlySpan<byte> bytes)
    {
        if (bytes.StartsWith((ReadOnlySpan<byte>)[0x89, (byte)'P', (byte)'N', (byte)'G']))
        {
            return ".png";
        }

        if (bytes.StartsWith((ReadOnlySpan<byte>)[0xFF, 0xD8, 0xFF]))
        {
            return ".jpg";
        }

        if (bytes.StartsWith("GIF8"u8))
        {
            return ".gif";
        }

        if (bytes.StartsWith("RIFF"u8) && bytes[4..].IndexOf("WEBP"u8) == 4)
        {
            return ".webp";
        }

        if (bytes[..Math.Min(bytes.Length, 1024)].IndexOf("<svg"u8) >= 0)
        {
            return ".svg";
        }

        return null;
    }
}

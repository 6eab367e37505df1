using System.Buffers;
using System.Buffers.Text;
using System.IO.Compression;
using System.Text;

namespace Interview.Playback.Playground;

/// <summary>Compresses text for a URL, using only characters that need no escaping.</summary>
public static class UrlTextCodec
{
    /// <summary>Chat apps truncate longer URLs, and proxies reject them.</summary>
    public const int MaxLength = 4_000;

    /// <summary>A URL fragment never reaches a proxy, and every browser supports this length.</summary>
    public const int MaxFragmentLength = 60_000;

    private const int MaxBytes = 64 * 1024;
    private const int FastQuality = 5;
    private const int CompactQuality = 9;

    /// <summary>Encodes text for a URL. Returns null if it's too long.</summary>
    public static string? Encode(string text, int maxLength = MaxLength)
    {
        var bytes = Encoding.UTF8.GetBytes(text);
        var quality = bytes.Length > MaxBytes ? FastQuality : CompactQuality;

        // Base64 turns every three bytes into four characters.
        var packed = new byte[maxLength / 4 * 3];
        if (!BrotliEncoder.TryCompress(bytes, packed, out var written, quality, window: 22))
        {
            return null;
        }

        return Base64Url.EncodeToString(packed.AsSpan(0, written));
    }

    /// <summary>Decodes text from a URL. Returns null if the URL was truncated or altered.</summary>
    public static string? Decode(string encoded, int maxLength = MaxLength, int maxBytes = MaxBytes)
    {
        if (encoded.Length > maxLength || !Base64Url.IsValid(encoded))
        {
            return null;
        }

        var text = ArrayPool<byte>.Shared.Rent(maxBytes);
        try
        {
            var packed = Base64Url.DecodeFromChars(encoded);
            if (!BrotliDecoder.TryDecompress(packed, text.AsSpan(0, maxBytes), out var end))
            {
                return null;
            }

            return Encoding.UTF8.GetString(text.AsSpan(0, end));
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(text);
        }
    }
}

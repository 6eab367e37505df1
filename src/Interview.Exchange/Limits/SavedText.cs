using System.Text;

namespace Interview.Exchange.Limits;

/// <summary>Reads a text in the encodings in which editors and spreadsheets save it.</summary>
internal static class SavedText
{
    private const string NotUtf8 = "This is not UTF-8. Save the file as UTF-8.";

    // The windows-1252 symbols that are common in real text.
    private const string Signs = "€‚„…‰‹‘’“”•–—›™¡£§©«®°±²³´·¹»¼½¾¿×÷\u00A0";

    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    private static readonly Encoding Western = CodePagesEncodingProvider.Instance.GetEncoding(1252)!;

    /// <summary>Detects a file's encoding and decodes it.</summary>
    /// <param name="bytes">The file.</param>
    /// <param name="guess">Receives a warning, with its line, if the encoding was guessed.</param>
    /// <param name="declared">The code page that the file itself names, or null.</param>
    /// <exception cref="UnreadableException">The encoding can't be determined.</exception>
    /// <remarks>The text is normalized to NFC, so that accented words compare equal.</remarks>
    public static string Read(byte[] bytes, Action<int, string> guess, Encoding? declared = null)
    {
        var knownEncoding = DetectBom(bytes) ?? DetectUtf16(bytes);
        if (knownEncoding is null && declared is { IsSingleByte: false })
        {
            knownEncoding = declared;
        }

        var text = knownEncoding?.GetString(bytes) ?? DecodeWithFallback(bytes, guess, declared);

        // Drop the byte order mark, and replace the noncharacter U+FFFE before normalizing.
        return text.TrimStart('\uFEFF').Replace('\uFFFE', '\uFFFD').Normalize();
    }

    // Editors save a file as UTF-8 and leave its old declaration. Text of a code page is hardly ever UTF-8 by chance.
    private static string DecodeWithFallback(byte[] bytes, Action<int, string> guess, Encoding? declared)
    {
        try
        {
            return Utf8.GetString(bytes);
        }
        catch (DecoderFallbackException) when (declared is not null)
        {
            return declared.GetString(bytes);
        }
        catch (DecoderFallbackException e)
        {
            var index = Math.Clamp(e.Index, 0, bytes.Length);
            var line = 1 + bytes.AsSpan(0, index).Count((byte)'\n');
            var text = Western.GetString(bytes);
            if (!IsWestern(bytes, text))
            {
                throw new UnreadableException(NotUtf8, line);
            }

            guess(line, $"The file is not UTF-8. It was read as windows-1252: check \"{WordAt(text, index)}\".");
            return text;
        }
    }

    private static Encoding? DetectBom(ReadOnlySpan<byte> bytes) => bytes switch
    {
        [0xFF, 0xFE, 0, 0, ..] => Encoding.UTF32,
        [0xFF, 0xFE, ..] => Encoding.Unicode,
        [0xFE, 0xFF, ..] => Encoding.BigEndianUnicode,
        _ => null,
    };

    // In UTF-16, ASCII characters have a zero byte, consistently either first or second.
    private static Encoding? DetectUtf16(ReadOnlySpan<byte> bytes)
    {
        const int SampleBytes = 1024;
        const int MaxBytesPerZero = 20;
        var evenZeros = 0;
        var oddZeros = 0;
        var length = Math.Min(bytes.Length, SampleBytes);
        for (var index = 0; index < length; index++)
        {
            if (bytes[index] == 0 && index % 2 == 0)
            {
                evenZeros++;
            }

            if (bytes[index] == 0 && index % 2 == 1)
            {
                oddZeros++;
            }
        }

        if (evenZeros == 0 && oddZeros > 1 && oddZeros * MaxBytesPerZero > length)
        {
            return Encoding.Unicode;
        }

        if (oddZeros == 0 && evenZeros > 1 && evenZeros * MaxBytesPerZero > length)
        {
            return Encoding.BigEndianUnicode;
        }

        return null;
    }

    // Other code pages decode to stray symbols or long runs of non-ASCII letters. A valid multibyte UTF-8 sequence
    // means that the file is corrupt.
    private static bool IsWestern(byte[] bytes, string text)
    {
        const int MaxRunLength = 2;
        var runLength = 0;
        var before = ' ';
        foreach (var letter in text)
        {
            if (char.IsLetter(letter) && !char.IsAscii(letter))
            {
                runLength++;
            }
            else
            {
                runLength = 0;
            }

            var isCommon = char.IsAscii(letter) || char.IsLetter(letter) || Signs.Contains(letter);
            if (runLength > MaxRunLength || !isCommon || IsJapanese(before, letter))
            {
                return false;
            }

            before = letter;
        }

        return Encoding.UTF8.GetString(bytes).All(letter => char.IsAscii(letter) || letter == '\uFFFD');
    }

    // In Shift-JIS, every kana starts with one of these bytes. The second is also a German opening quote, which may be
    // nested.
    private static bool IsJapanese(char before, char letter) =>
        letter == 'ƒ' || (letter == '‚' && !char.IsAscii(before) && before != '„');

    private static string WordAt(string text, int index)
    {
        var start = index;
        var end = index;
        while (start > 0 && !char.IsWhiteSpace(text[start - 1]))
        {
            start--;
        }

        while (end < text.Length && !char.IsWhiteSpace(text[end]))
        {
            end++;
        }

        const int MaxLength = 40;
        return text[Math.Max(start, index - MaxLength)..Math.Min(end, index + MaxLength)];
    }
}

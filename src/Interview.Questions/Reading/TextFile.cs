using System.Text;

namespace Interview.Questions.Reading;

/// <summary>Decodes every text file that people give us. It never guesses an encoding.</summary>
public static class TextFile
{
    private const char Replacement = '\uFFFD';

    /// <summary>Without a mark of its own, the reader would switch to lenient UTF-8 when it finds one.</summary>
    private static readonly UTF8Encoding StrictUtf8 =
        new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    /// <summary>Decodes UTF-8, or the encoding that a byte order mark names.</summary>
    /// <param name="allowsPadding">Whether zeros may follow the text. Otherwise, they mean that it's cut off.</param>
    /// <exception cref="TextEncodingException">The file has another encoding, is damaged, or isn't text.</exception>
    public static string Decode(byte[] bytes, bool allowsPadding = false)
    {
        using var reader = new StreamReader(new MemoryStream(bytes), StrictUtf8);
        string text;
        try
        {
            text = allowsPadding ? reader.ReadToEnd().TrimEnd('\0') : reader.ReadToEnd();
        }
        catch (DecoderFallbackException)
        {
            throw Refuse(Encoding.UTF8.GetString(bytes));
        }

        // UTF-16 without a mark is valid UTF-8 that's full of zeros. With a mark, the reader replaces what's broken.
        var isBroken = reader.CurrentEncoding is not UTF8Encoding && text.Contains(Replacement);
        if (isBroken || text.Contains('\0'))
        {
            throw Refuse(text);
        }

        return text;
    }

    private static TextEncodingException Refuse(string garbled)
    {
        var index = Math.Max(0, garbled.AsSpan().IndexOfAny('\0', Replacement));
        var line = 1 + garbled.AsSpan(0, index).Count('\n');
        return new TextEncodingException(line, hasNull: garbled.AsSpan(index).StartsWith('\0'));
    }
}

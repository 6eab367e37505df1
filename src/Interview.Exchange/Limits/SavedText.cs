using Interview.Questions.Reading;

namespace Interview.Exchange.Limits;

/// <summary>Reads the text of a file that's imported or uploaded.</summary>
public static class SavedText
{
    /// <summary>Decodes a file, and normalizes it to NFC, so that accented words compare equal.</summary>
    /// <exception cref="UnreadableException">It isn't UTF-8, and has no byte order mark.</exception>
    public static string Read(byte[] bytes)
    {
        try
        {
            // Some programs pad their exports with zeros.
            var text = TextFile.Decode(bytes, allowsPadding: true);

            // A tool may have added a second byte order mark. The noncharacter U+FFFE can't be normalized.
            return text.TrimStart('\uFEFF').Replace('\uFFFE', '\uFFFD').Normalize();
        }
        catch (TextEncodingException e)
        {
            throw new UnreadableException(e.Message, e.Line);
        }
    }
}

using System.Text;
using System.Text.Unicode;
using System.Xml;

namespace Interview.Exchange.Limits;

/// <summary>Checks a code page that an XML file declares, such as windows-1252 or Shift JIS.</summary>
internal static class XmlCodePage
{
    static XmlCodePage()
    {
        Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);
    }

    /// <summary>Returns the declared code page, or null for Unicode and for a name that we don't know.</summary>
    public static Encoding? Find(byte[] bytes)
    {
        try
        {
            // A byte order mark outranks the declaration (RFC 7303). Read as Latin-1, it hides the declaration.
            using var start = new StreamReader(
                new MemoryStream(bytes), Encoding.Latin1, detectEncodingFromByteOrderMarks: false);
            using var reader = XmlReader.Create(start);
            reader.Read();
            if (reader.NodeType != XmlNodeType.XmlDeclaration || reader.GetAttribute("encoding") is not { } name)
            {
                return null;
            }

            var encoding = Encoding.GetEncoding(
                name, EncoderFallback.ExceptionFallback, DecoderFallback.ExceptionFallback);
            return encoding is UTF8Encoding or UnicodeEncoding or UTF32Encoding ? null : encoding;
        }
        catch (Exception e) when (e is XmlException or ArgumentException or NotSupportedException)
        {
            return null;
        }
    }

    /// <summary>Whether a file is really in its code page. If it isn't, the XML reader garbles it silently.</summary>
    public static bool Matches(byte[] bytes, Encoding codePage)
    {
        // Editors save a file as UTF-8, and leave its old declaration.
        if (Utf8.IsValid(bytes))
        {
            return Ascii.IsValid(bytes);
        }

        try
        {
            // Where windows-1252 has its quotation marks and dashes, ISO-8859-1 has these control characters.
            return !codePage.GetString(bytes).AsSpan().ContainsAnyInRange('\u0080', '\u009F');
        }
        catch (DecoderFallbackException)
        {
            return false;
        }
    }
}

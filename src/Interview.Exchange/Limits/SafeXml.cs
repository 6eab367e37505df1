using System.Text;
using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;

namespace Interview.Exchange.Limits;

/// <summary>Reads untrusted XML. DTDs are ignored, so custom entities aren't expanded.</summary>
internal static partial class SafeXml
{
    private const int MaxDepth = 100;
    private const int BytesPerNode = 256;

    /// <summary>Parses a document with line information.</summary>
    /// <param name="bytes">The file.</param>
    /// <param name="guess">Receives a warning, with its line, if the encoding was guessed.</param>
    /// <exception cref="UnreadableException">The XML is invalid or exceeds the limits.</exception>
    public static XDocument Read(byte[] bytes, Action<int, string> guess)
    {
        using var reader = Open(bytes, guess, keptDepth: 0);
        return XDocument.Load(reader, LoadOptions.SetLineInfo | LoadOptions.PreserveWhitespace);
    }

    /// <summary>Validates a file, and opens it for a caller that loads one element of some depth at a time.</summary>
    public static XmlReader Open(byte[] bytes, Action<int, string> guess, int keptDepth)
    {
        var text = DeclarationFirst(SavedText.Read(bytes, guess, CodePage(bytes)));
        var settings = new XmlReaderSettings
        {
            DtdProcessing = DtdProcessing.Ignore,
            XmlResolver = null,
            MaxCharactersInDocument = LimitedReader.MaxBytes,
        };
        try
        {
            CheckSize(text, settings, keptDepth);
            return XmlReader.Create(new StringReader(text), settings);
        }
        catch (XmlException e)
        {
            throw new UnreadableException($"This isn't valid XML: {e.Message}", e.LineNumber);
        }
    }

    /// <summary>The line of an element, from 1.</summary>
    public static int LineOf(XObject part) => Math.Max(1, ((IXmlLineInfo)part).LineNumber);

    // Servers and editors add blank lines before the declaration. Move them after it to keep line numbers.
    private static string DeclarationFirst(string text)
    {
        var start = text.Length - text.AsSpan().TrimStart().Length;
        if (start == 0 || !text.AsSpan(start).StartsWith("<?xml", StringComparison.Ordinal))
        {
            return text;
        }

        var close = text.IndexOf('>', start);
        if (close < 0)
        {
            return text;
        }

        var end = close + 1;
        return string.Concat(text.AsSpan(start..end), text.AsSpan(..start), text.AsSpan(end));
    }

    // Returns null for any Unicode encoding, because programs mislabel UTF-8 files as "utf-16".
    private static Encoding? CodePage(byte[] bytes)
    {
        const int MaxLength = 200;
        var start = Encoding.Latin1.GetString(bytes, 0, Math.Min(bytes.Length, MaxLength));
        var name = DeclaredRegex().Match(start).Groups["name"].Value;
        if (name.Length == 0)
        {
            return null;
        }

        // ISO-8859-1 is treated as windows-1252 (WHATWG, "Encoding").
        return CodePagesEncodingProvider.Instance.GetEncoding(
            name.Equals("iso-8859-1", StringComparison.OrdinalIgnoreCase) ? "windows-1252" : name);
    }

    // Limit the depth, because the tree is read recursively.
    private static void CheckSize(string text, XmlReaderSettings settings, int keptDepth)
    {
        using var reader = XmlReader.Create(new StringReader(text), settings);
        var nodes = 0;
        while (reader.Read())
        {
            if (reader.Depth <= keptDepth)
            {
                nodes = 0;
            }
            else
            {
                nodes += 1 + reader.AttributeCount;
            }

            if (nodes > LimitedReader.AvailableMemory / BytesPerNode)
            {
                throw new UnreadableException(LimitedReader.NotEnoughMemory);
            }

            if (reader.Depth > MaxDepth)
            {
                throw new UnreadableException(
                    "Elements are nested too deeply.", ((IXmlLineInfo)reader).LineNumber);
            }
        }
    }

    [GeneratedRegex(
        """^(\u00EF\u00BB\u00BF)?\s*<\?xml[^>]*encoding\s*=\s*["'](?<name>[A-Za-z0-9._-]+)""",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex DeclaredRegex();
}

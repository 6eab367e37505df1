using System.Xml;
using System.Xml.Linq;

namespace Interview.Exchange.Limits;

/// <summary>Reads untrusted XML. DTDs are ignored, so custom entities aren't expanded.</summary>
internal static class SafeXml
{
    private const int MaxDepth = 100;
    private const int BytesPerNode = 256;

    private static readonly XmlReaderSettings Settings = new()
    {
        DtdProcessing = DtdProcessing.Ignore,
        XmlResolver = null,
        MaxCharactersInDocument = LimitedReader.MaxBytes,
    };

    /// <summary>Parses a document with line information.</summary>
    /// <exception cref="UnreadableException">The XML is invalid or exceeds the limits.</exception>
    public static XDocument Read(byte[] bytes)
    {
        using var reader = Open(bytes, keptDepth: 0);
        return XDocument.Load(reader, LoadOptions.SetLineInfo | LoadOptions.PreserveWhitespace);
    }

    /// <summary>Validates a file, and opens it for a caller that loads one element of some depth at a time.</summary>
    public static XmlReader Open(byte[] bytes, int keptDepth)
    {
        var open = PrepareReader(bytes);
        try
        {
            using var firstPass = open();
            CheckSize(firstPass, keptDepth);
            return open();
        }
        catch (XmlException e)
        {
            throw new UnreadableException($"This isn't valid XML: {e.Message}", e.LineNumber);
        }
    }

    /// <summary>The line of an element, from 1.</summary>
    public static int LineOf(XObject part) => Math.Max(1, ((IXmlLineInfo)part).LineNumber);

    private static Func<XmlReader> PrepareReader(byte[] bytes)
    {
        // Unicode is read like any other text, because programs mislabel UTF-8 as "utf-16", and the reverse.
        if (XmlCodePage.Find(bytes) is not { } codePage)
        {
            var text = DeclarationFirst(SavedText.Read(bytes));
            return () => XmlReader.Create(new StringReader(text), Settings);
        }

        if (!XmlCodePage.Matches(bytes, codePage))
        {
            throw new UnreadableException(
                $"This file declares the encoding {codePage.WebName}, but has another one. "
                + "Save it as UTF-8, and write encoding=\"UTF-8\" in its first line.");
        }

        return () => XmlReader.Create(new MemoryStream(bytes), Settings);
    }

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

    // Limit the depth, because the tree is read recursively.
    private static void CheckSize(XmlReader reader, int keptDepth)
    {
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
}

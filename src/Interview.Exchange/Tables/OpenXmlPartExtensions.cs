using System.Xml;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;

namespace Interview.Exchange.Tables;

/// <summary>Streams the parts of an untrusted workbook.</summary>
internal static class OpenXmlPartExtensions
{
    private const int MaxDepth = 64;
    private const int MaxNodesPerElement = 200_000;

    /// <summary>Loads the elements of one type, one at a time. The root's children have a depth of 1.</summary>
    public static IEnumerable<T> ReadElements<T>(this OpenXmlPart part, int depth)
        where T : OpenXmlElement
    {
        CheckSize(part, depth);
        using var reader = OpenXmlReader.Create(part);
        while (reader.Read())
        {
            if (reader.IsStartElement && reader.Depth == depth && reader.ElementType == typeof(T))
            {
                yield return (T)reader.LoadCurrentElement()!;
            }
        }
    }

    /// <summary>Whether the part's root has any children. Some programs add an empty drawing to every sheet.</summary>
    public static bool HasElements(this OpenXmlPart part)
    {
        using var stream = part.GetStream(FileMode.Open, FileAccess.Read);
        using var reader = XmlReader.Create(stream);
        reader.MoveToContent();
        return reader.Read() && reader.MoveToContent() == XmlNodeType.Element;
    }

    // The SDK loads an element recursively and without limits.
    private static void CheckSize(OpenXmlPart part, int depth)
    {
        using var stream = part.GetStream(FileMode.Open, FileAccess.Read);
        using var reader = XmlReader.Create(stream);
        var nodes = 0;
        while (reader.Read())
        {
            if (reader.Depth <= depth)
            {
                nodes = 0;
            }
            else
            {
                nodes++;
            }

            if (reader.Depth > MaxDepth || nodes > MaxNodesPerElement)
            {
                throw new InvalidDataException();
            }
        }
    }
}

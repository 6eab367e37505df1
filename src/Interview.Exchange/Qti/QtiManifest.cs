using System.Collections.Immutable;
using System.Xml.Linq;
using Interview.Exchange.Items;
using Interview.Exchange.Limits;

namespace Interview.Exchange.Qti;

/// <summary>The list of what is in a package, with the tags of the items.</summary>
internal static class QtiManifest
{
    private static readonly ImmutableArray<string> QuestionTypes =
        ["imsqti_item_", "imsqti_apipitem_", "imsqti_xmlv1p", "imsqti_assessment_xmlv1p", "imsqti_questestinterop_"];

    /// <summary>The manifest of some items.</summary>
    public static XElement Write(IEnumerable<(string File, Item Item)> items) => new(
        QtiNames.Manifest + "manifest",
        new XAttribute("identifier", "questions"),
        new XElement(
            QtiNames.Manifest + "metadata",
            new XElement(QtiNames.Manifest + "schema", "QTI Package"),
            new XElement(QtiNames.Manifest + "schemaversion", "3.0.0")),
        new XElement(QtiNames.Manifest + "organizations"),
        new XElement(QtiNames.Manifest + "resources", items.Select(entry => WriteResource(entry.File, entry.Item))));

    /// <summary>What a manifest lists, in its order.</summary>
    public static IEnumerable<QtiResource> Read(XDocument manifest) =>
        from resource in manifest.Descendants().Where(element => element.Name.LocalName == "resource")
        let tags = resource.Descendants()
            .Where(element => element.Name.LocalName == "keyword")
            .Select(keyword => keyword.Value.Trim())
        let type = resource.Attribute("type")?.Value ?? ""
        let file = GetFile(resource)
        let hasQuestions = QuestionTypes.Any(start => type.StartsWith(start, StringComparison.Ordinal))
            || file.EndsWith(CanvasFiles.Ending, StringComparison.Ordinal)
        select new QtiResource(
            resource.Attribute("identifier")?.Value ?? "", file, hasQuestions, [.. tags], SafeXml.LineOf(resource));

    private static XElement WriteResource(string file, Item item)
    {
        var resource = new XElement(
            QtiNames.Manifest + "resource",
            new XAttribute("identifier", $"item-{Path.GetFileNameWithoutExtension(file)}"),
            new XAttribute("type", QtiNames.ItemType),
            new XAttribute("href", file));
        if (!item.Tags.IsEmpty)
        {
            resource.Add(new XElement(QtiNames.Manifest + "metadata", Keywords(item.Tags)));
        }

        foreach (var path in item.Pictures.Keys.Select(address => address.TrimStart('/')).Prepend(file))
        {
            resource.Add(new XElement(QtiNames.Manifest + "file", new XAttribute("href", path)));
        }

        return resource;
    }

    // The manifest, its resource list, and the resource can each set a base folder. A resource without an href uses
    // that of its first file.
    private static string GetFile(XElement resource)
    {
        const int Levels = 3;
        const int MaxLength = 100;
        var files = resource.Elements().Where(element => element.Name.LocalName == "file").Prepend(resource);
        var folders = resource.AncestorsAndSelf().Take(Levels).Reverse().Attributes(XNamespace.Xml + "base")
            .Where(folder => folder.Value.Length is > 0 and <= MaxLength)
            .Select(folder => $"{folder.Value.TrimEnd('/')}/");
        return string.Concat(folders) + files.Attributes("href").FirstOrDefault(href => href.Value.Length > 0)?.Value;
    }

    private static XElement Keywords(IEnumerable<string> tags) => new(
        QtiNames.Metadata + "lom",
        new XElement(QtiNames.Metadata + "general", tags.Select(tag => new XElement(
            QtiNames.Metadata + "keyword", new XElement(QtiNames.Metadata + "string", tag)))));
}

/// <summary>Something that a manifest lists.</summary>
internal sealed record QtiResource(
    string Identifier, string File, bool HasQuestions, ImmutableArray<string> Tags, int Line);

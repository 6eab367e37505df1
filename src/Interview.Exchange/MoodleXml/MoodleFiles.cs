using System.Xml.Linq;
using Interview.Exchange.Items;

namespace Interview.Exchange.MoodleXml;

/// <summary>The files that Moodle writes beside a text, such as its pictures.</summary>
internal sealed class MoodleFiles(ImportedPictures pictures)
{
    /// <summary>The URL prefix of attached files.</summary>
    public const string Folder = "@@PLUGINFILE@@/";

    private readonly HashSet<XElement> _shown = [];

    /// <summary>Determines whether any text references a file. If so, a non-image was already reported.</summary>
    public bool IsShown(XElement file) => _shown.Contains(file);

    /// <summary>Writes the pictures of a question beside the texts that show them.</summary>
    public static void Attach(XElement question, Item item)
    {
        foreach (var text in question.Descendants("text").ToList())
        {
            foreach (var (address, bytes) in item.Pictures)
            {
                var name = Path.GetFileName(address);
                var rewritten = text.Value.Replace(
                    $"\"{address}\"", $"\"{Folder}{Uri.EscapeDataString(name)}\"", StringComparison.Ordinal);
                if (rewritten != text.Value)
                {
                    text.Value = rewritten;
                    text.AddAfterSelf(new XElement(
                        "file",
                        new XAttribute("name", name),
                        new XAttribute("path", "/"),
                        new XAttribute("encoding", "base64"),
                        Convert.ToBase64String(bytes)));
                }
            }
        }
    }

    /// <summary>Creates a function that imports a text's attached images and returns their new URLs.</summary>
    /// <param name="text">The element of the text; null has no files.</param>
    public Func<string, string?> CreateImporter(XElement? text)
    {
        var files = (text?.Elements("file") ?? []).ToLookup(GetPath, StringComparer.Ordinal);
        return pictures.CreateImporter(address =>
        {
            var path = address.StartsWith(Folder, StringComparison.Ordinal) ? address[Folder.Length..] : "";
            var file = files[Uri.UnescapeDataString(path.Split('?')[0])].FirstOrDefault();
            if (file is null)
            {
                return null;
            }

            _shown.Add(file);
            return ImportedPictures.DecodeBase64(file.Value);
        });
    }

    private static string GetPath(XElement file) =>
        $"{file.Attribute("path")?.Value}{file.Attribute("name")?.Value}".TrimStart('/');
}

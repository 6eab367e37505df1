using System.Xml.Linq;
using Interview.Exchange.Limits;

namespace Interview.Exchange.Qti;

/// <summary>Reads quizzes and question banks of QTI 1.2, which Canvas exports.</summary>
/// <param name="hasBank">Says whether the package has the bank of an identifier.</param>
internal sealed class Qti1Quiz(ImportCollector collector, Func<string, bool> hasBank)
{
    /// <summary>The name of the root element.</summary>
    public const string Root = "questestinterop";

    private const string Passage = "parent_stimulus_item_ident";

    // A course has a question in its bank, and again in each quiz that asks it.
    private readonly HashSet<(string Origin, string Words)> _read = [];

    /// <summary>Returns an item's metadata field, such as its type, or an empty string if it's missing.</summary>
    public static string Field(XElement item, string label) => item.Elements("itemmetadata")
        .Descendants("qtimetadatafield")
        .FirstOrDefault(field => field.Element("fieldlabel")?.Value.Trim() == label)
        ?.Element("fieldentry")?.Value.Trim() ?? "";

    /// <summary>Returns an element's <c>ident</c> attribute.</summary>
    public static string GetName(XElement element) => element.Attribute("ident")?.Value.Trim() ?? "";

    /// <summary>Imports a file's questions, and reports the skipped ones.</summary>
    /// <param name="root">The root element.</param>
    /// <param name="keep">Imports the image at a URL and returns its URL in the bank, or null on failure.</param>
    public void Read(XElement root, Func<string, string?> keep)
    {
        foreach (var element in root.Descendants())
        {
            element.Name = element.Name.LocalName;
            element.Attributes().Where(attribute => attribute.IsNamespaceDeclaration).Remove();
        }

        var items = root.Descendants("item").ToList();
        var byName = items.ToLookup(GetName, StringComparer.Ordinal);
        var passages = items.Select(item => Field(item, Passage)).Where(name => name.Length > 0)
            .ToHashSet(StringComparer.Ordinal);
        foreach (var item in items.Where(item => !passages.Contains(GetName(item))))
        {
            var isNew = MarkAsRead(item);
            if (isNew)
            {
                var passageName = Field(item, Passage);
                var passage = passageName.Length > 0 ? byName[passageName].FirstOrDefault() : null;
                new Qti1Reader(item, passage, collector, keep).Read();
            }
        }

        NoteMissingBanks(root);
    }

    // Returns false if the same question was read before.
    private bool MarkAsRead(XElement item)
    {
        var reference = Field(item, "assessment_question_identifierref");
        var origin = reference.Length > 0 ? reference : GetName(item);
        if (origin.Length == 0)
        {
            return true;
        }

        var words = string.Concat(item.Elements("presentation").Descendants("mattext").Select(text => text.Value));
        return _read.Add((origin, words));
    }

    private void NoteMissingBanks(XElement root)
    {
        var includedBanks = root.Descendants("objectbank").Select(GetName).ToHashSet(StringComparer.Ordinal);
        var draws =
            from element in root.Descendants()
            let bank = element.Name == "sourcebank_ref" ? element.Value : element.Attribute("sourcebank_ref")?.Value
            where bank is not null && !includedBanks.Contains(bank.Trim()) && !hasBank(bank.Trim())
            select element;
        foreach (var draw in draws)
        {
            collector.Skip(
                SafeXml.LineOf(draw),
                "The quiz draws from a question bank that isn't in this file. Export the whole course to get it.");
        }
    }
}

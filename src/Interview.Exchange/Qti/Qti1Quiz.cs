using System.Xml.Linq;
using Interview.Exchange.Limits;

namespace Interview.Exchange.Qti;

/// <summary>Reads quizzes and question banks of QTI 1.2, which Canvas exports.</summary>
/// <param name="intake">Takes the questions.</param>
/// <param name="hasBank">Says whether the package has the bank of an identifier.</param>
internal sealed class Qti1Quiz(Intake intake, Func<string, bool> hasBank)
{
    /// <summary>The name of the first element.</summary>
    public const string Root = "questestinterop";

    private const string Passage = "parent_stimulus_item_ident";

    // A course has a question in its bank, and again in each quiz that asks it.
    private readonly HashSet<(string Origin, string Words)> _read = [];

    /// <summary>What an item says of itself under a label, such as its type; empty where it says nothing.</summary>
    public static string Field(XElement item, string label) => item.Elements("itemmetadata")
        .Descendants("qtimetadatafield")
        .FirstOrDefault(field => field.Element("fieldlabel")?.Value.Trim() == label)
        ?.Element("fieldentry")?.Value.Trim() ?? "";

    /// <summary>What an element is called.</summary>
    public static string NameOf(XElement element) => element.Attribute("ident")?.Value.Trim() ?? "";

    /// <summary>Takes the questions of a file, or notes why they are left out.</summary>
    /// <param name="root">The first element of the file.</param>
    /// <param name="keep">Takes the picture of an address, and gives its address in the bank.</param>
    public void Read(XElement root, Func<string, string?> keep)
    {
        foreach (var element in root.Descendants())
        {
            element.Name = element.Name.LocalName;
            element.Attributes().Where(attribute => attribute.IsNamespaceDeclaration).Remove();
        }

        var items = root.Descendants("item").ToList();
        var byName = items.ToLookup(NameOf, StringComparer.Ordinal);
        var passages = items.Select(item => Field(item, Passage)).Where(name => name.Length > 0)
            .ToHashSet(StringComparer.Ordinal);
        foreach (var item in items.Where(item => !passages.Contains(NameOf(item)) && IsNew(item)))
        {
            var passage = Field(item, Passage) is { Length: > 0 } name ? byName[name].FirstOrDefault() : null;
            new Qti1Reader(item, passage, intake, keep).Read();
        }

        NoteMissingBanks(root);
    }

    private bool IsNew(XElement item)
    {
        var origin = Field(item, "assessment_question_identifierref") is { Length: > 0 } name ? name : NameOf(item);
        var words = string.Concat(item.Elements("presentation").Descendants("mattext").Select(text => text.Value));
        return origin.Length == 0 || _read.Add((origin, words));
    }

    private void NoteMissingBanks(XElement root)
    {
        var here = root.Descendants("objectbank").Select(NameOf).ToHashSet(StringComparer.Ordinal);
        var draws =
            from element in root.Descendants()
            let bank = element.Name == "sourcebank_ref" ? element.Value : element.Attribute("sourcebank_ref")?.Value
            where bank is not null && !here.Contains(bank.Trim()) && !hasBank(bank.Trim())
            select element;
        foreach (var draw in draws)
        {
            intake.LeaveOut(
                SafeXml.LineOf(draw),
                "The quiz draws from a question bank that isn't in this file. Export the whole course to get it.");
        }
    }
}

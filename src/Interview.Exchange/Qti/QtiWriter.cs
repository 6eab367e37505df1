using System.Text.RegularExpressions;
using System.Xml.Linq;
using Interview.Exchange.Items;
using static Interview.Exchange.Qti.QtiNames;

namespace Interview.Exchange.Qti;

/// <summary>Writes a question as an item.</summary>
internal static partial class QtiWriter
{
    /// <summary>Converts a question to a QTI assessment item.</summary>
    /// <param name="number">The number to use in the identifier if the question has no ID.</param>
    public static XElement Write(Item item, string number)
    {
        var interaction = QtiInteraction.Of(item);
        var root = Element(
            "assessment-item",
            new XAttribute("identifier", item.Id.Length > 0 ? Identifier(item.Id) : $"item-{number}"),
            new XAttribute("title", BankText.GetTitle(item)),
            new XAttribute("adaptive", "false"),
            new XAttribute("time-dependent", "false"),
            new XAttribute(XNamespace.Xml + "lang", "en"),
            interaction.Declarations,
            Outcome(Score, "single", "float"),
            Outcome(Feedback, "multiple", "identifier"),
            Element("item-body", interaction.Body),
            Element("response-processing", interaction.Scoring, SetFeedback(interaction)),
            item.Parts.Select((part, index) => Modal(QtiInteraction.Choice(index), part.Feedback)),
            Modal(Explanation, item.Explanation));
        MakePictureUrlsRelative(root, item);
        return root;
    }

    // In the package, the items folder is a sibling of the picture folders.
    private static void MakePictureUrlsRelative(XElement root, Item item)
    {
        foreach (var image in root.Descendants(QtiNames.Item + "img"))
        {
            if (image.Attribute("src") is { } address && item.Pictures.ContainsKey(address.Value))
            {
                address.Value = $"..{address.Value}";
            }
        }
    }

    /// <summary>Converts a question ID to a QTI identifier, with periods in place of slashes.</summary>
    private static string Identifier(string id)
    {
        var name = InvalidCharacterRegex().Replace(id.Replace('/', '.'), "_");
        return char.IsAsciiLetter(name[0]) ? name : $"_{name}";
    }

    private static XElement Outcome(string name, string cardinality, string type) => Named(
        "outcome-declaration", name, new XAttribute("cardinality", cardinality), new XAttribute("base-type", type));

    // Show the chosen options' feedback, and always the explanation.
    private static XElement SetFeedback(QtiInteraction interaction) => Named(
        "set-outcome-value",
        Feedback,
        Element(
            "multiple",
            interaction.HasFeedback ? Named("variable", Response) : null,
            Value("identifier", Explanation)));

    private static XElement? Modal(string identifier, string text)
    {
        if (text.Length == 0)
        {
            return null;
        }

        return Named(
            "modal-feedback",
            identifier,
            new XAttribute("outcome-identifier", Feedback),
            new XAttribute("show-hide", "show"),
            Element("content-body", QtiHtml.Block(text)));
    }

    [GeneratedRegex("[^A-Za-z0-9.-]", RegexOptions.NonBacktracking)]
    private static partial Regex InvalidCharacterRegex();
}

using System.Collections.Frozen;
using System.Xml.Linq;

namespace Interview.Exchange.Qti;

/// <summary>
/// Gives the elements of QTI 2.0 to 2.2 the names that they have in QTI 3: there <c>simpleChoice</c> is
/// <c>qti-simple-choice</c>, and its meaning is the same (1EdTech, "QTI 3 Best Practices and Implementation Guide").
/// </summary>
internal static class Qti2Names
{
    private const string Item = "assessmentItem";

    // Single-word QTI elements. Any other lowercase name is HTML.
    private static readonly FrozenSet<string> Words = FrozenSet.ToFrozenSet(
        [
            "correct", "equal", "gap", "gt", "gte", "hottext", "lt", "lte", "mapping", "match", "prompt", "value",
            "variable",
        ],
        StringComparer.Ordinal);

    /// <summary>Changes the names of an item; one of QTI 3 stays as it is.</summary>
    public static void Rename(XElement root)
    {
        if (root.Name.LocalName != Item)
        {
            return;
        }

        var itemNamespace = root.Name.Namespace;
        foreach (var element in root.DescendantsAndSelf().Where(element => element.Name.Namespace == itemNamespace))
        {
            var name = element.Name.LocalName;
            var isHtml = !Words.Contains(name) && !name.Any(char.IsUpper);
            element.Name = QtiNames.Item + (isHtml ? name : $"qti-{Hyphenate(name)}");
            element.ReplaceAttributes(element.Attributes()
                .Where(attribute => !attribute.IsNamespaceDeclaration)
                .Select(attribute => new XAttribute(
                    attribute.Name.Namespace + Hyphenate(attribute.Name.LocalName), attribute.Value))
                .ToList());
        }
    }

    private static string Hyphenate(string name) => string.Concat(name.Select(letter =>
        char.IsUpper(letter) ? $"-{char.ToLowerInvariant(letter)}" : letter.ToString()));
}

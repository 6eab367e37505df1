using System.Xml.Linq;

namespace Interview.Exchange.Qti;

/// <summary>Names of QTI 3.0 (1EdTech, "Assessment, Section and Item Information Model").</summary>
internal static class QtiNames
{
    public const string Response = "RESPONSE";
    public const string Score = "SCORE";
    public const string Feedback = "FEEDBACK";

    /// <summary>The identifier of the feedback that's shown after any answer.</summary>
    public const string Explanation = "explanation";

    public const string ItemType = "imsqti_item_xmlv3p0";

    public static readonly XNamespace Item = "http://www.imsglobal.org/xsd/imsqtiasi_v3p0";
    public static readonly XNamespace Manifest = "http://www.imsglobal.org/xsd/qti/qtiv3p0/imscp_v1p1";
    public static readonly XNamespace Metadata = "http://ltsc.ieee.org/xsd/LOM";

    /// <summary>An element of an item.</summary>
    public static XElement Element(string name, params object?[] content) => new(Item + $"qti-{name}", content);

    /// <summary>An element with the identifier of something declared.</summary>
    public static XElement Named(string name, string identifier, params object?[] content) =>
        Element(name, new XAttribute("identifier", identifier), content);

    /// <summary>A value as part of a rule.</summary>
    public static XElement Value(string type, object value) =>
        Element("base-value", new XAttribute("base-type", type), value);

    /// <summary>Returns the first descendant with a QTI name, or null if there is none.</summary>
    public static XElement? Find(XElement parent, string name) => All(parent, name).FirstOrDefault();

    /// <summary>Returns an element's <c>identifier</c> attribute.</summary>
    public static string GetName(XElement element) => element.Attribute("identifier")?.Value ?? "";

    /// <summary>Returns all descendants with a QTI name.</summary>
    public static IEnumerable<XElement> All(XElement parent, string name) => parent.Descendants(Item + $"qti-{name}");
}

using System.Net;
using System.Xml.Linq;

namespace Interview.Exchange.Qti;

/// <summary>Turns the material of QTI 1.2 into HTML.</summary>
internal static class Qti1Text
{
    /// <summary>Determines whether an element accepts a response.</summary>
    public static bool IsResponse(XElement element) =>
        element.Name.LocalName is "response_lid" or "response_str" or "response_num" or "response_xy" or "response_grp";

    /// <summary>Converts an element's content to HTML, excluding its options.</summary>
    /// <param name="element">The element; null shows nothing.</param>
    /// <param name="gap">Returns the placeholder for a text entry. If null, entries are omitted.</param>
    public static string Html(XElement? element, Func<XElement, string>? gap = null) =>
        string.Concat((element?.Elements() ?? []).Select(part => part.Name.LocalName switch
        {
            "mattext" or "mat_formattedtext" => Text(part),
            "matemtext" => $"<em>{Text(part)}</em>",
            "matbreak" => "<br>",
            "matimage" => Image(part),
            "mataudio" or "matvideo" or "matapplet" or "matapplication" => "<video></video>",
            "material" => $"{Html(part, gap)} ",
            "flow" or "flow_mat" => $"<div>{Html(part, gap)}</div>",
            "response_str" or "response_num" => RenderTextEntry(part, gap?.Invoke(part) ?? ""),
            "response_lid" or "render_choice" or "render_extension" or "altmaterial" or "qticomment" => "",
            _ => Html(part, gap),
        }));

    // The text around a gap may be inside the response element.
    private static string RenderTextEntry(XElement response, string gap)
    {
        var copy = new XElement(response);
        var words = new XElement("mattext", gap);
        if (copy.Descendants("response_label").FirstOrDefault() is { } place)
        {
            place.ReplaceWith(words);
        }
        else
        {
            copy.Add(words);
        }

        return string.Concat(copy.Descendants("mattext").Select(Text));
    }

    private static string Text(XElement text)
    {
        if (text.HasElements)
        {
            return string.Concat(text.Nodes().Select(node => node.ToString(SaveOptions.DisableFormatting)));
        }

        if (IsHtml(text))
        {
            return text.Value;
        }

        return WebUtility.HtmlEncode(text.Value);
    }

    private static bool IsHtml(XElement text) => text.Name != "mattext"
        || (text.Attribute("texttype")?.Value ?? "").Contains("html", StringComparison.OrdinalIgnoreCase);

    private static string Image(XElement image)
    {
        var address = image.Attribute("uri")?.Value ?? $"data:;base64,{image.Value.Trim()}";
        return $"<img src=\"{WebUtility.HtmlEncode(address)}\">";
    }
}

using AngleSharp.Dom;

namespace Interview.Exchange.Markup;

/// <summary>Converts unsupported HTML to the closest equivalent in the bank's Markdown.</summary>
/// <param name="lose">Receives a warning for each piece of skipped content.</param>
/// <param name="keep">Imports the image at a URL and returns its URL in the bank, or null on failure.</param>
/// <remarks>Unsupported elements get new text but stay in place, because replacing them takes quadratic time.</remarks>
internal sealed class ForeignHtml(Action<string> lose, Func<string, string?>? keep = null)
{
    // Moodle's placeholder for the folder of a question's files.
    private const string AttachedFile = "@@PLUGINFILE@@";

    /// <summary>Converts an element's descendants in place.</summary>
    public void Adapt(IElement body)
    {
        // Reverse order handles children before their parents.
        foreach (var element in body.QuerySelectorAll("*").Reverse())
        {
            Change(element);
        }
    }

    private void Change(IElement element)
    {
        switch (element.LocalName)
        {
            case "script" or "style" or "template" or "head" or "title" or "noscript":
                element.TextContent = "";
                break;
            case "iframe" or "video" or "audio" or "embed" or "canvas":
                lose("A video, audio clip, or iframe was skipped.");
                element.TextContent = "";
                break;
            case "img":
                AdaptImage(element);
                break;
            case "svg" or "object":
                SkipPicture(element);
                break;
            case "a" when element.GetAttribute("href")?.StartsWith(AttachedFile, StringComparison.Ordinal) ?? false:
                lose("A link to an attached file was skipped.");
                element.RemoveAttribute("href");
                break;
            case "del" or "s" or "strike":
                lose("Strikethrough formatting was removed.");
                break;
            case "code":
                KeepLines(element);
                break;
            case "ul" or "ol":
                FillItems(element);
                break;
            case "td" or "th" or "caption":
                TableCells.Adapt(element);
                break;
            default:
                AdaptMath(element);
                break;
        }
    }

    private void AdaptImage(IElement image)
    {
        var formula = ConvertFormula(image);
        if (formula.Length > 0)
        {
            image.TextContent = formula;
            return;
        }

        if (IsOwn(image))
        {
            return;
        }

        var address = keep?.Invoke(image.GetAttribute("src") ?? "");
        if (address is null)
        {
            SkipPicture(image);
            return;
        }

        image.SetAttribute("src", address);
    }

    private void SkipPicture(IElement picture)
    {
        lose("A picture was skipped.");
        picture.TextContent = ImageWords(picture);
    }

    private static void AdaptMath(IElement element)
    {
        switch (element.LocalName)
        {
            // A footnote reference, not an exponent.
            case "sup" or "sub" when element.QuerySelector("a") is not null:
                break;
            case "sup" or "sub":
                ScriptElement.Adapt(element);
                break;
            case "msup" or "msub" or "mfrac" or "msqrt" or "annotation" or "annotation-xml":
                element.TextContent = FormulaText.Extract(element);
                break;
            default:
                break;
        }
    }

    /// <summary>Whether an image is one of the bank's.</summary>
    private static bool IsOwn(IElement image) => image.GetAttribute("src") is { } address
        && (address.StartsWith("/images/", StringComparison.Ordinal)
            || address.StartsWith("/pictures/", StringComparison.Ordinal));

    // Canvas shows a formula as a picture from its own server.
    private string ConvertFormula(IElement image)
    {
        var tex = image.GetAttribute("data-equation-content");
        return tex is null ? "" : TexText.Convert(tex, tex, lose);
    }

    // A data URL is useless as alt text.
    private static string ImageWords(IElement image)
    {
        var address = image.GetAttribute("src") ?? "";
        var words = new[] { image.GetAttribute("alt"), image.GetAttribute("aria-label"), image.TextContent, address }
            .Select(text => text?.Trim() ?? "")
            .FirstOrDefault(text => text.Length > 0, "");
        return words.Length == 0 || words.StartsWith("data:", StringComparison.OrdinalIgnoreCase)
            ? "[image]"
            : $"[image: {words}]";
    }

    // Many editors break code lines with br, but only a code block can have multiple lines.
    private static void KeepLines(IElement code)
    {
        if (code.QuerySelector("br") is not null && code.Closest("pre, td, th") is null)
        {
            var block = code.Owner!.CreateElement("pre");
            code.Before(block);
            block.Append(code);
        }
    }

    // A list within a list belongs to the item before it, wherever it was written.
    private static void FillItems(IElement list)
    {
        var nodes = list.ChildNodes.Where(node => node is IElement || !string.IsNullOrWhiteSpace(node.TextContent))
            .ToList();
        if (nodes.TrueForAll(node => node is IElement { LocalName: "li" }))
        {
            return;
        }

        // Clear in one step, because removing nodes individually takes quadratic time.
        list.TextContent = "";
        IElement? item = null;
        foreach (var node in nodes)
        {
            if (node is IElement { LocalName: "li" } next)
            {
                item = next;
                list.Append(item);
                continue;
            }

            if (item is null)
            {
                item = list.Owner!.CreateElement("li");
                list.Append(item);
            }

            item.Append(node);
        }
    }
}

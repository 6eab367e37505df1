using Markdig.Extensions.Tables;
using Markdig.Extensions.TaskLists;
using Markdig.Renderers.Html;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Interview.Questions.Rendering;

/// <summary>
/// Sanitizes a syntax tree before rendering. It uses an allowlist, so inline types from future parser versions are
/// removed.
/// </summary>
internal sealed class MarkdownSanitizer(int topHeading)
{
    /// <summary>The level of <c>##</c>, which becomes the top heading.</summary>
    private const int SectionLevel = 2;

    private const int MaxHeadingLevel = 6;

    /// <summary>The errors for removed content, with one-based line numbers.</summary>
    public List<TextFault> Faults { get; } = [];

    /// <summary>The links and images that stay.</summary>
    public List<LinkUse> Links { get; } = [];

    /// <summary>Cleans a block and everything below it.</summary>
    public void Clean(Block block)
    {
        switch (block)
        {
            case HeadingBlock heading:
                heading.Level = Math.Clamp(heading.Level + topHeading - SectionLevel, topHeading, MaxHeadingLevel);
                break;
            case Table table:
                AlignByClass(table);
                MarkEmptyHeadersAsCells(table);
                break;
            default:
                break;
        }

        if (block is LeafBlock { Inline: { } inlines })
        {
            CleanChildren(inlines);
        }
        else if (block is ContainerBlock container)
        {
            foreach (var child in container)
            {
                Clean(child);
            }
        }
    }

    private void CleanChildren(ContainerInline parent)
    {
        var inline = parent.FirstChild;
        while (inline is not null)
        {
            // Cleaning may remove the inline from its parent.
            var next = inline.NextSibling;
            Clean(inline);
            inline = next;
        }
    }

    private void Clean(Inline inline)
    {
        switch (inline)
        {
            case LinkInline link:
                CleanChildren(link);
                CleanLink(link);
                break;
            case AutolinkInline link:
                CleanAutolink(link);
                break;
            case ContainerInline container:
                CleanChildren(container);
                break;
            case LiteralInline or CodeInline or LineBreakInline or HtmlEntityInline or TaskList or ScriptInline:
                break;
            default:
                inline.Remove();
                break;
        }
    }

    private void CleanLink(LinkInline link)
    {
        var address = link.GetDynamicUrl?.Invoke() ?? link.Url;
        var kind = Address.Classify(address);
        var isAllowed = link.IsImage ? Address.IsOwnImage(address) : kind != AddressKind.Refused;
        if (isAllowed)
        {
            AcceptLink(link, kind, address!);
            if (Address.PageOfGuide(address!) is { } page)
            {
                link.Url = page;
                link.GetDynamicUrl = null;
            }

            return;
        }

        Faults.Add(link.IsImage ? RefusedImage(link.Line, address) : RefusedLink(link.Line, address));
        var words = new LiteralInline(PlainText.Extract(link));
        link.ReplaceBy(words, copyChildren: false);
    }

    private void CleanAutolink(AutolinkInline link)
    {
        var kind = link.IsEmail ? AddressKind.Mail : Address.Classify(link.Url);
        if (kind is AddressKind.External or AddressKind.Mail)
        {
            AcceptLink(link, kind, link.Url);
            return;
        }

        Faults.Add(RefusedLink(link.Line, link.Url));
        link.ReplaceBy(new LiteralInline(link.Url), copyChildren: false);
    }

    private void AcceptLink(Inline link, AddressKind kind, string address)
    {
        if (kind == AddressKind.External)
        {
            link.GetAttributes().AddProperty("rel", "noopener noreferrer");
        }
        else if (kind != AddressKind.Mail)
        {
            var isImage = link is LinkInline { IsImage: true };
            if (isImage)
            {
                link.GetAttributes().AddProperty("loading", "lazy");
            }

            var lacksAltText = isImage && string.IsNullOrWhiteSpace(PlainText.Extract(link));
            Links.Add(new LinkUse(link.Line + 1, address, lacksAltText, TakeProof(link)));
        }
    }

    /// <summary>Takes the title off a link where it names facts: they are for lint, not for readers.</summary>
    private static string? TakeProof(Inline inline)
    {
        if (inline is not LinkInline { Title: { } title } link
            || !title.StartsWith(LinkUse.FactKey, StringComparison.Ordinal))
        {
            return null;
        }

        link.Title = "";
        return title[LinkUse.FactKey.Length..];
    }

    private static TextFault RefusedImage(int line, string? address) => new(
        line + 1,
        $"The image \"{address}\" isn't hosted on this site.",
        "Put the file beside the question, and write /pictures/, its subject, a slash, and its name.");

    private static TextFault RefusedLink(int line, string? address) =>
        new(line + 1, $"The link \"{address}\" is not allowed.", "Use http, https, mailto or a path of this site.");

    // Expose an empty header, such as a table's corner, to screen readers as an ordinary cell.
    private static void MarkEmptyHeadersAsCells(Table table)
    {
        var headers = table.OfType<TableRow>().Where(row => row.IsHeader).SelectMany(row => row.OfType<TableCell>());
        foreach (var header in headers.Where(header => PlainText.Extract([header]).Length == 0))
        {
            header.GetAttributes().AddProperty("role", "cell");
        }
    }

    // The renderer would align by a style attribute, which the content security policy forbids.
    private static void AlignByClass(Table table)
    {
        foreach (var row in table.OfType<TableRow>())
        {
            foreach (var (cell, column) in row.OfType<TableCell>().Zip(table.ColumnDefinitions))
            {
                if (column.Alignment is TableColumnAlign.Right or TableColumnAlign.Center)
                {
                    cell.GetAttributes().AddClass(column.Alignment == TableColumnAlign.Right ? "right" : "center");
                }
            }
        }

        foreach (var column in table.ColumnDefinitions)
        {
            column.Alignment = null;
            column.Width = 0;
        }
    }
}

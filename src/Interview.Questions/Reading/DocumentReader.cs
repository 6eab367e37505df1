using System.Collections.Immutable;
using Interview.Questions.Rendering;

namespace Interview.Questions.Reading;

/// <summary>Reads a page of text.</summary>
internal static class DocumentReader
{
    /// <summary>Parses a document and its links. The result has no document if the file has errors.</summary>
    public static ReadDocument Read(string slug, BankFile file)
    {
        if (MarkdownFile.Read(file, MarkdownBody.WholePage) is not { } markdown)
        {
            return new ReadDocument(slug, file, Document: null, Links: []);
        }

        var fields = new Fields(markdown.FrontMatter, file.Faults, ["title", "summary"]);
        var parts = DocumentParts.Split(markdown.Body, markdown.Body.Blocks, file.Faults);
        var document = new Document(slug, fields.Text("title"), fields.Text("summary"), parts);
        return new ReadDocument(slug, file, file.Faults.IsEmpty ? document : null, [.. markdown.Body.Links]);
    }
}

/// <summary>The result of parsing a document file.</summary>
/// <param name="Slug">The file name without its extension.</param>
/// <param name="File">The source file and its errors.</param>
/// <param name="Document">The page, or null if the file has errors.</param>
/// <param name="Links">The links in it.</param>
internal sealed record ReadDocument(string Slug, BankFile File, Document? Document, ImmutableArray<LinkUse> Links);

using System.Net;
using System.Text;
using Interview.Data.Hiring.Records;

namespace Interview.Web.Hiring.Records;

/// <summary>Renders a candidate's file as a self-contained page for saving and printing.</summary>
internal static class CandidateFileHtml
{
    public const string Head = """
        <!DOCTYPE html>
        <html lang="en">
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <style>
        :root { color-scheme: light dark; }
        body { font: 16px/1.5 system-ui, sans-serif; max-width: 48rem; margin: 2rem auto; padding: 0 1rem; }
        h2 { font-size: 1.15rem; margin-top: 2rem; padding-top: 1rem; border-top: 1px solid #8886; }
        dl { display: grid; gap: .4rem 1rem; }
        h3, summary { font-size: 1rem; font-weight: 600; }
        small { font-weight: 400; }
        pre { white-space: pre-wrap; }
        .notes { min-height: 3rem; }
        @media print { body { font-size: 10pt; margin: 0; max-width: none; } h2, h3 { break-after: avoid; } }
        dt { font-weight: 600; }
        dd { margin: 0; white-space: pre-wrap; overflow-wrap: anywhere; }
        @media (min-width: 36rem) { dl { grid-template-columns: 12rem minmax(0, 1fr); } }
        </style>

        """;

    public static byte[] Render(CandidateFile file)
    {
        var records = string.Concat(file.OtherRecords.Prepend(file).Select(RenderRecord));
        return Encoding.UTF8.GetBytes($"{Head}<title>{GetTitle(file)}</title>\n{records}</html>\n");
    }

    private static string GetTitle(CandidateFile file) =>
        Encode($"{file.Name ?? $"Candidate {file.Number}"}: {file.Terms.Title}");

    private static string RenderRecord(CandidateFile file)
    {
        var sections = CandidateFileText.ListEntries(file).GroupBy(entry => entry.Part, StringComparer.Ordinal);
        return $"<h1>{GetTitle(file)}</h1>\n{string.Concat(sections.Select(RenderSection))}";
    }

    private static string RenderSection(IGrouping<string, CandidateFileEntry> section) =>
        $"<h2>{Encode(section.Key)}</h2>\n<dl>\n{string.Concat(section.Select(RenderEntry))}</dl>\n";

    private static string RenderEntry(CandidateFileEntry line) =>
        $"<dt>{Encode(line.Name)}</dt><dd>{Encode(line.Text)}</dd>\n";

    private static string Encode(string text) => WebUtility.HtmlEncode(text);
}

using System.Text.RegularExpressions;
using CsvHelper;
using Interview.Data.Teams.Assessing;
using Interview.Web.Accounts.Forms;

namespace Interview.Web.Hiring.Inviting;

/// <summary>Parses a line without a header. Each email address is a person, named by the adjacent words.</summary>
internal static partial class InviteeLineParser
{
    private static readonly char[] TrimChars = [' ', ',', ';', ':', '|', '"', '\'', '<', '>', '[', ']', '-', '–', '—'];

    /// <summary>The people on a line, with empty names where missing. Null if the line is ambiguous.</summary>
    public static IReadOnlyList<NewCandidate>? Parse(string line)
    {
        var text = LinePrefixRegex().Replace(EmailPrefixRegex().Replace(line.Replace('\u00A0', ' '), ""), "");
        var addresses = EmailRegex().Matches(text).Select(address => address.Value).ToList();
        var words = EmailRegex().Split(text);
        var isAfter = !words[0].Any(char.IsLetter) && words[^1].Any(char.IsLetter);
        var people = addresses
            .Select(
                (address, place) => new NewCandidate(ExtractName(words[isAfter ? place + 1 : place], address), address))
            .ToList();
        return people.Count > 0 && people.TrueForAll(IsReachable) && !IsAmbiguous(text, people, words) ? people : null;
    }

    /// <summary>Whether a text contains something like an email address.</summary>
    public static bool HasAddress(string text) => EmailRegex().IsMatch(text);

    /// <summary>Whether a cell is an email address and nothing else.</summary>
    public static bool IsAddress(string cell) => cell.Length > 0 && EmailRegex().Match(cell).Length == cell.Length;

    /// <summary>Whether a text has an email program's <c>"Last, First" &lt;address&gt;</c>, which isn't CSV.</summary>
    public static bool HasQuotedName(string text) =>
        text.Contains("\" <", StringComparison.Ordinal) || text.Contains("\"<", StringComparison.Ordinal);

    private static bool IsReachable(NewCandidate person) => EmailAddress.Parse(person.Email) is not null
        && person.Email.LastIndexOf('.') > person.Email.IndexOf('@', StringComparison.Ordinal);

    // In the row of one person, a second address may be their manager's. In a list, a name at the end lacks one.
    private static bool IsAmbiguous(string line, List<NewCandidate> people, string[] words)
    {
        if (!line.Contains('<', StringComparison.Ordinal) && !words[^1].Any(char.IsLetter))
        {
            return people.Exists(person => person.Name.Length > 0)
                && people.DistinctBy(person => person.Email, StringComparer.OrdinalIgnoreCase)
                    .Skip(1).Any(person => person.Name.Length == 0);
        }

        return people.Count > 1 && words[0].Any(char.IsLetter) && words[^1].Any(char.IsLetter);
    }

    /// <summary>Finds the name in a row's cells: the first words, which may span two cells.</summary>
    private static string ExtractName(IEnumerable<string> cells, string address)
    {
        var texts = cells.Select(cell => cell.Trim(TrimChars).TrimEnd('(', ' ').TrimStart(')', ' ').Trim(TrimChars))
            .Select(cell => cell.StartsWith('(') && cell.EndsWith(')') ? cell[1..^1] : cell)
            .Where(cell => cell.Any(char.IsLetter) && !cell.AsSpan().ContainsAny('@', '/'))
            .ToList();
        var names = texts.Count == 1 ? texts : texts.FindAll(cell => !cell.Any(char.IsDigit));
        return names switch
        {
            [var first, var second, ..] when !first.Contains(' ', StringComparison.Ordinal)
                || address.Split('@')[0].Contains(second, StringComparison.OrdinalIgnoreCase) => $"{first} {second}",
            [var first, ..] => first,
            _ => "",
        };
    }

    // Email programs write "Last, First <address>", with or without quotation marks.
    private static string ExtractName(string words, string address)
    {
        var text = SeparatorRegex().Replace(words, "");
        var separator = "\t|;".FirstOrDefault(sign => text.Contains(sign, StringComparison.Ordinal), ',');
        if (text.EndsWith('<') && separator != '\t')
        {
            return ExtractName([text], address);
        }

        using var row = CsvReader.FromText(
            text, new CsvReaderOptions { Separator = separator, HasHeader = false, TrimWhitespace = true });
        return row.Read() ? ExtractName(Enumerable.Range(0, row.FieldCount).Select(row.GetString), address) : "";
    }

    [GeneratedRegex("""[\w+][^\s<>()\[\],;:|"@]*@[^\s<>()\[\],;:|"]*\w""", RegexOptions.NonBacktracking)]
    private static partial Regex EmailRegex();

    // An email header name, or a list marker.
    [GeneratedRegex(
        @"^\s*((?i:to|cc|bcc|from):|[-*•]\s|[0-9]+[.)]\s)",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex LinePrefixRegex();

    // A mailto: scheme or a label before an address.
    [GeneratedRegex(@"(?i:mailto|\be-?mail):", RegexOptions.NonBacktracking)]
    private static partial Regex EmailPrefixRegex();

    [GeneratedRegex(@"^[>)\]'"" ]*[,;]? *((and|&) )?", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex SeparatorRegex();
}

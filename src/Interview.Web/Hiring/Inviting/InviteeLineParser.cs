using System.Text.RegularExpressions;
using CsvHelper;
using Interview.Data.Hiring.Assessing;
using Interview.Web.Accounts.Forms;

namespace Interview.Web.Hiring.Inviting;

/// <summary>Parses a line without a header. Each email address is a person, named by the adjacent words.</summary>
internal static partial class InviteeLineParser
{
    private const char NoBreakSpace = '\u00A0';

    private static readonly char[] TrimChars = [' ', ',', ';', ':', '|', '"', '\'', '<', '>', '[', ']', '-', '–', '—'];

    /// <summary>The people on a line, with empty names where missing. Null if the line is ambiguous.</summary>
    public static IReadOnlyList<NewCandidate>? Parse(string line)
    {
        var text = RemovePrefixes(line.Replace(NoBreakSpace, ' '));
        var addresses = EmailRegex().Matches(text).Select(address => address.Value).ToList();
        var words = EmailRegex().Split(text);
        var namesFollowAddresses = !words[0].Any(char.IsLetter) && words[^1].Any(char.IsLetter);
        var nameOffset = namesFollowAddresses ? 1 : 0;
        var people = addresses
            .Select((address, index) => new NewCandidate(ExtractName(words[index + nameOffset], address), address))
            .ToList();
        if (people.Count == 0 || !people.TrueForAll(IsReachable) || IsAmbiguous(text, people, words))
        {
            return null;
        }

        return people;
    }

    /// <summary>Whether a text contains something like an email address.</summary>
    public static bool HasAddress(string text) => EmailRegex().IsMatch(text);

    /// <summary>Whether a cell is an email address and nothing else.</summary>
    public static bool IsAddress(string cell) => cell.Length > 0 && EmailRegex().Match(cell).Length == cell.Length;

    /// <summary>Whether a text has an email program's <c>"Last, First" &lt;address&gt;</c>, which isn't CSV.</summary>
    public static bool HasQuotedName(string text) =>
        text.Contains("\" <", StringComparison.Ordinal) || text.Contains("\"<", StringComparison.Ordinal);

    private static string RemovePrefixes(string line) =>
        LinePrefixRegex().Replace(EmailPrefixRegex().Replace(line, ""), "");

    private static bool IsReachable(NewCandidate person) => EmailAddress.Parse(person.Email) is not null
        && person.Email.LastIndexOf('.') > person.Email.IndexOf('@', StringComparison.Ordinal);

    private static bool IsAmbiguous(string line, List<NewCandidate> people, string[] words)
    {
        var endsWithName = words[^1].Any(char.IsLetter);
        if (!line.Contains('<', StringComparison.Ordinal) && !endsWithName)
        {
            // In a named person's row, a second address without a name may be their manager's.
            var otherPeople = people.DistinctBy(person => person.Email, StringComparer.OrdinalIgnoreCase).Skip(1);
            return people.Exists(person => person.Name.Length > 0)
                && otherPeople.Any(person => person.Name.Length == 0);
        }

        // If a list both starts and ends with a name, one of the names has no address.
        var startsWithName = words[0].Any(char.IsLetter);
        return people.Count > 1 && startsWithName && endsWithName;
    }

    /// <summary>Finds the name in a row's cells: the first words, which may span two cells.</summary>
    private static string ExtractName(IEnumerable<string> cells, string address)
    {
        var texts = cells.Select(TrimPunctuation)
            .Where(cell => cell.Any(char.IsLetter) && !cell.AsSpan().ContainsAny('@', '/'))
            .ToList();
        var names = texts.Count == 1 ? texts : texts.FindAll(cell => !cell.Any(char.IsDigit));
        if (names.Count < 2)
        {
            return names.FirstOrDefault("");
        }

        var isOneWord = !names[0].Contains(' ', StringComparison.Ordinal);
        var isSecondInAddress = address.Split('@')[0].Contains(names[1], StringComparison.OrdinalIgnoreCase);
        return isOneWord || isSecondInAddress ? $"{names[0]} {names[1]}" : names[0];
    }

    /// <summary>Finds the name in the text next to an address, which may have several cells.</summary>
    private static string ExtractName(string words, string address)
    {
        var text = SeparatorRegex().Replace(words, "");
        var separator = "\t|;".FirstOrDefault(sign => text.Contains(sign, StringComparison.Ordinal), ',');

        // Email programs write "Last, First <address>", with or without quotation marks, so the text is one cell.
        if (text.EndsWith('<') && separator != '\t')
        {
            return ExtractName([text], address);
        }

        using var row = CsvReader.FromText(
            text, new CsvReaderOptions { Separator = separator, HasHeader = false, TrimWhitespace = true });
        if (!row.Read())
        {
            return "";
        }

        return ExtractName(Enumerable.Range(0, row.FieldCount).Select(row.GetString), address);
    }

    private static string TrimPunctuation(string cell)
    {
        var text = cell.Trim(TrimChars).TrimEnd('(', ' ').TrimStart(')', ' ').Trim(TrimChars);
        return text.StartsWith('(') && text.EndsWith(')') ? text[1..^1] : text;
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

    // What follows the previous address: closing brackets or quotes, a comma or semicolon, and "and".
    [GeneratedRegex(@"^[>)\]'"" ]*[,;]? *((and|&) )?", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex SeparatorRegex();
}

using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Interview.Exchange.Tables;

namespace Interview.Web.Hiring.Inviting;

/// <summary>Suggests the header row and the column roles for a table of candidates.</summary>
/// <remarks>
/// A header counts only if we know every word of it. A list of words to avoid, such as "recruiter", is never complete.
/// </remarks>
internal static partial class InviteeColumns
{
    public const string Email = "email";
    public const string Name = "name";
    public const string FirstName = "first";
    public const string LastName = "last";
    public const string ExtraTime = "extra";

    private const int MaxTitleRows = 30;
    private const RegexOptions Options = RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking;
    private const string CandidateWords =
        "(candidate|applicant|student|participant|attendee|invitee|recipient|personal|private|home)s?";
    private const string Filler =
        $"({CandidateWords}|what(i?s)?|your|please|enter|primary|preferred|legal|contact|person|value|required)*";

    /// <summary>The index of the possible header row with the most filled cells, or -1 if there is none.</summary>
    public static int FindHeader(Table table) => table.Rows.Take(MaxTitleRows).Index()
        .Where(row => CanBeHeader(table, row.Item, row.Index))
        .OrderByDescending(row => CountFilledCells(row.Item))
        .Select(row => row.Index)
        .FirstOrDefault(-1);

    /// <summary>Whether a cell labels names or email addresses.</summary>
    public static bool IsHeading(string cell)
    {
        var text = Simplify(cell);
        return EmailRegex().IsMatch(OtherOwnerRegex().Replace(text, ""))
            || FirstNameRegex().IsMatch(text)
            || (NameRegex().IsMatch(text) && text.Contains("name", StringComparison.Ordinal));
    }

    /// <summary>Each column's role, or an empty string. No column gets <see cref="Email"/> if it's ambiguous.</summary>
    public static ImmutableArray<string> SuggestRoles(Table table, int headerIndex)
    {
        var columns = Enumerable.Range(0, table.ColumnCount)
            .Select(index => ReadColumn(table, index, headerIndex))
            .ToList();
        var textColumns = columns.FindAll(column => column.Values.Count > 0 && !column.IsMostlyAddresses);
        var suggestions = headerIndex < 0 ? SuggestNamesByPosition(textColumns) : SuggestNamesByHeader(textColumns);
        suggestions.Add((FindEmail(columns, headerIndex), Email));
        suggestions.Add((FindBest(textColumns, ExtraTimeRegex()), ExtraTime));
        return [.. columns.Select(column => suggestions.FindLast(pair => pair.Column == column).Role ?? "")];
    }

    /// <summary>Whether a cell is filled in. Microsoft Forms writes "anonymous" for signed-out people.</summary>
    public static bool HasValue(string cell) =>
        cell.Length > 0 && !cell.Equals("anonymous", StringComparison.OrdinalIgnoreCase);

    private static bool CanBeHeader(Table table, TableRow row, int rowIndex) =>
        row.Cells.Count > 1
        && (row.Cells.Any(IsHeading) || LabelsEmails(table, rowIndex))
        && !row.Cells.Any(InviteeLineParser.HasAddress);

    private static int CountFilledCells(TableRow row) => row.Cells.Count(cell => cell.Length > 0);

    private static Column ReadColumn(Table table, int index, int headerIndex)
    {
        var header = headerIndex < 0 ? "" : Simplify(table.Rows[headerIndex][index]);

        // Without a header, a line that has no separator says nothing about the columns.
        var rows = table.Rows.Skip(headerIndex + 1).Where(row => headerIndex >= 0 || row.Cells.Count > 1);
        var values = rows.Select(row => row[index]).Where(HasValue);
        return new Column(index, header, [.. values]);
    }

    /// <summary>Whether a row has a cell that mentions email, with addresses only below it.</summary>
    private static bool LabelsEmails(Table table, int rowIndex) => table.Rows[rowIndex].Cells.Index()
        .Where(cell => cell.Item.Contains("mail", StringComparison.OrdinalIgnoreCase))
        .Any(cell => FindFirstAddressRow(table, cell.Index) > rowIndex);

    /// <summary>The index of the first row that has an email address in a column, or -1.</summary>
    private static int FindFirstAddressRow(Table table, int column) => table.Rows.Index()
        .Where(row => InviteeLineParser.HasAddress(row.Item[column]))
        .Select(row => row.Index)
        .FirstOrDefault(-1);

    private static Column? FindEmail(List<Column> columns, int headerIndex)
    {
        var possible = columns.FindAll(column => column.Values.Exists(InviteeLineParser.HasAddress));
        if (headerIndex < 0)
        {
            return possible.Count == 1 ? possible[0] : null;
        }

        if (columns.Exists(MarksOtherOwners))
        {
            return null;
        }

        possible.RemoveAll(column => !CanHoldCandidateEmails(column));
        if (possible.Count == 0)
        {
            return FindBest(columns, EmailRegex());
        }

        var labeled = possible.FindAll(column => CandidateRegex().IsMatch(column.Header));
        var best = labeled.Count > 0 ? labeled : possible;
        return best is [var only] && EmailRegex().IsMatch(only.Header) ? only : null;
    }

    /// <summary>Address books say in a separate column whether each address is a work address.</summary>
    private static bool MarksOtherOwners(Column column) =>
        column.Header is "emailtype" or "emaillabel"
        && column.Values.Exists(value => OtherOwnerRegex().IsMatch(Simplify(value)));

    private static bool CanHoldCandidateEmails(Column column) =>
        !OtherOwnerRegex().IsMatch(column.Header)
        && (column.IsMostlyAddresses || column.Header.Contains("mail", StringComparison.Ordinal));

    private static List<(Column? Column, string Role)> SuggestNamesByHeader(List<Column> columns)
    {
        var first = FindBest(columns, FirstNameRegex());
        var last = FindBest(columns, LastNameRegex());
        var name = FindBest(columns, NameRegex());

        // Separate first and last names win, unless the full name is filled in more often than the last name.
        if (name is null || (first is not null && last?.Values.Count >= name.Values.Count))
        {
            return [(first, FirstName), (last, LastName)];
        }

        if (first is null && last is not null && !name.Repeats(last))
        {
            return [(name, FirstName), (last, LastName)];
        }

        // Next to a first name, "Name" means the last name in many countries.
        if (last is null && first is not null && !name.Repeats(first))
        {
            return [(first, FirstName), (name, LastName)];
        }

        return [(name, Name)];
    }

    private static List<(Column? Column, string Role)> SuggestNamesByPosition(List<Column> columns)
    {
        var names = columns.FindAll(column => column.IsMostly(LooksLikeName));

        // Two adjacent columns are a first and a last name if the left one mostly has single words.
        if (names is [var first, var second, ..]
            && second.Index == first.Index + 1
            && first.IsMostly(value => !value.Contains(' ', StringComparison.Ordinal)))
        {
            return [(first, FirstName), (second, LastName)];
        }

        return [(names.FirstOrDefault(), Name)];
    }

    private static bool LooksLikeName(string value) =>
        value.Any(char.IsLetter) && !value.Any(character => char.IsAsciiDigit(character) || character is '@' or '/');

    /// <summary>Among the matching columns, prefers one that names the candidate, and then the fullest.</summary>
    private static Column? FindBest(List<Column> columns, Regex header) => columns
        .Where(column => header.IsMatch(column.Header))
        .MaxBy(column => (CandidateRegex().IsMatch(column.Header), column.Values.Count));

    private static string Simplify(string header) => string.Concat(header.Where(char.IsLetter)).ToLowerInvariant();

    [GeneratedRegex(
        $"^{Filler}((adresse)?e?mail(s|id|address(es)?|adresse)?|correo(electr[oó]nico)?|courriel|sisloginid){Filler}$",
        Options)]
    private static partial Regex EmailRegex();

    [GeneratedRegex($"^{Filler}((first|given|fore|vor)name|first|pr[eé]nom){Filler}$", Options)]
    private static partial Regex FirstNameRegex();

    [GeneratedRegex($"^{Filler}((last|family|sur|nach|familien)name|last|apellidos?){Filler}$", Options)]
    private static partial Regex LastNameRegex();

    [GeneratedRegex(
        $"^{Filler}(full|display|firstandlast|nameoriginal)?names?{Filler}$"
            + "|^(student|candidate|applicant|participant|person|nom|nome|nombre)$",
        Options)]
    private static partial Regex NameRegex();

    [GeneratedRegex("^(extra|additional|more|extended)(time|min)|^extra$", Options)]
    private static partial Regex ExtraTimeRegex();

    [GeneratedRegex(CandidateWords, Options)]
    private static partial Regex CandidateRegex();

    // Addresses that are clearly someone else's or an employer's, so they don't make the choice ambiguous.
    [GeneratedRegex(
        "manager|recruiter|coordinator|referrer|referredby|credit|interviewer|parent|guardian|teacher|supervisor|owner"
            + "|work|business|company|employer",
        Options)]
    private static partial Regex OtherOwnerRegex();

    private sealed record Column(int Index, string Header, List<string> Values)
    {
        public bool IsMostlyAddresses => IsMostly(InviteeLineParser.HasAddress);

        /// <summary>Whether any value contains the other column's first value, as a full name would.</summary>
        public bool Repeats(Column other) =>
            Values.Exists(value => value.Contains(other.Values[0], StringComparison.OrdinalIgnoreCase));

        public bool IsMostly(Func<string, bool> predicate) => Values.Count(predicate) * 2 >= Values.Count;
    }
}

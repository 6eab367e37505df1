using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Exchange.Tables;
using Interview.Web.Shared;

namespace Interview.Web.Hiring.Inviting;

/// <summary>A table of candidates with its header row and column roles, which apply to every row.</summary>
internal sealed record InviteeTable(Table Table, int HeaderIndex, ImmutableArray<string> Roles)
{
    private const int NoHeader = -1;

    /// <summary>Whether exactly one column is chosen for the email address.</summary>
    public bool HasEmailColumn => Roles.Count(role => role == InviteeColumns.Email) == 1;

    /// <summary>Identifies the columns, so that choices for one table are never applied to another.</summary>
    public string Layout => GetLayout(Table, HeaderIndex);

    /// <summary>Applies the form's choices or our suggestions. Returns null for a plain list of addresses.</summary>
    public static InviteeTable? Create(Table table, string[] lines, InviteForm form)
    {
        var header = InviteeColumns.FindHeader(table);
        if (header < 0 && !HasColumns(table, lines))
        {
            return null;
        }

        // A layout starts with the header index that the user was shown. Their choices apply only to the same layout.
        var layoutHeader = FormText.ParseInt(form.Layout?.Split(':')[0]);
        if (layoutHeader is { } shownHeader && GetLayout(table, shownHeader) == form.Layout)
        {
            header = Math.Clamp(FormText.ParseInt(form.Header) ?? shownHeader, NoHeader, table.Rows.Count - 1);
            if (header == shownHeader && form.Roles?.Count == table.ColumnCount)
            {
                return new InviteeTable(table, header, [.. form.Roles]);
            }
        }

        return new InviteeTable(table, header, InviteeColumns.SuggestRoles(table, header));
    }

    /// <summary>The headers of the columns that have one of the roles.</summary>
    public IEnumerable<string> ListHeaders(params string[] roles) => ListColumns(roles).Select(GetHeader);

    /// <summary>Reads a row below the header.</summary>
    public InviteeRow ReadRow(TableRow row, string line, InviteForm form, int limitMinutes)
    {
        var cell = GetText(row, InviteeColumns.Email);
        var people = InviteeLineParser.Parse(cell)?.DistinctBy(person => person.Email, StringComparer.OrdinalIgnoreCase)
            .ToList();
        if (people is null)
        {
            return InviteeRow.ForBadAddress(row.Number, line, cell);
        }

        var name = GetText(row, InviteeColumns.FirstName, InviteeColumns.Name, InviteeColumns.LastName);
        var unresolved = new InviteeRow(row.Number, name, InviteeRowState.Bad, "Choose one email address")
        {
            Addresses = [.. people.Select(person => person.Email)],
        };
        var choices = form.Addresses ?? [];
        var chosen = people.Count == 1
            ? people[0]
            : people.Find(person => choices.Contains(unresolved.GetChoiceValue(person.Email), StringComparer.Ordinal));
        if (chosen is null)
        {
            return unresolved;
        }

        var extraTime = GetExtraTime(row);
        var minutes = extraTime.Length > 0 ? ExtraTimeParser.ParseMinutes(extraTime, limitMinutes) : form.ExtraMinutes;
        if (minutes is null)
        {
            return new InviteeRow(row.Number, line, InviteeRowState.Bad, "Write the extra time like 15 min or 25%");
        }

        var candidate = new NewCandidate(name.Length > 0 ? name : chosen.Name, chosen.Email, minutes.Value);
        return InviteeRow.ForPerson(row.Number, line, candidate) with { Addresses = unresolved.Addresses };
    }

    /// <summary>Determines whether the text is a headerless spreadsheet rather than a list of addresses.</summary>
    private static bool HasColumns(Table table, string[] lines)
    {
        var rows = table.Rows
            .Select(row => (
                Addresses: row.Cells.Count(InviteeLineParser.IsAddress),
                Texts: row.Cells.Count(cell => cell.Length > 0 && !cell.Contains('@', StringComparison.Ordinal))))
            .Where(row => row.Addresses > 0)
            .ToList();
        if (table.Separator == '\t')
        {
            // A spreadsheet puts tabs in every row, even beside an empty cell. A typed list may have a few.
            var addressLines = Array.FindAll(lines, InviteeLineParser.HasAddress);
            var tabbedCount = addressLines.Count(line => line.Contains('\t', StringComparison.Ordinal));
            return 2 * tabbedCount > addressLines.Length
                && rows.Exists(row => row.Texts > 0 || (row.Addresses > 1 && rows.Count > 1));
        }

        var hasTextWithSeveralAddresses = rows.Exists(row => row.Addresses > 1 && row.Texts > 0);
        var hasSeveralTextColumns = rows.Count > 1 && rows.TrueForAll(row => row.Texts > 1);
        return hasTextWithSeveralAddresses || hasSeveralTextColumns;
    }

    private static string GetLayout(Table table, int header)
    {
        // The hash covers the rows up to the header, or the first row if there is no header.
        var topRows = table.Rows.Take(Math.Max(header + 1, 1));
        return $"{header}:{table.ColumnCount}:" + InviteForm.Hash(topRows.SelectMany(row => row.Cells));
    }

    private IEnumerable<int> ListColumns(string[] roles) =>
        roles.SelectMany(role => Enumerable.Range(0, Roles.Length).Where(column => Roles[column] == role));

    private string GetHeader(int column)
    {
        var text = HeaderIndex < 0 ? "" : Table.Rows[HeaderIndex][column];
        return text.Length > 0 ? text : $"Column {column + 1}";
    }

    /// <summary>Joins the cells that have one of the roles, and collapses their whitespace to single spaces.</summary>
    private string GetText(TableRow row, params string[] roles)
    {
        var cells = ListColumns(roles).Select(column => row[column]).Where(InviteeColumns.HasValue);
        var words = cells.SelectMany(cell => cell.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        return string.Join(' ', words);
    }

    private string GetExtraTime(TableRow row)
    {
        var cell = GetText(row, InviteeColumns.ExtraTime);
        var isPercent = ListHeaders(InviteeColumns.ExtraTime).Any(header =>
            header.Contains('%', StringComparison.Ordinal)
            || header.Contains("percent", StringComparison.OrdinalIgnoreCase));
        var endsWithDigit = cell.Length > 0 && char.IsAsciiDigit(cell[^1]);
        return isPercent && endsWithDigit ? $"{cell}%" : cell;
    }
}

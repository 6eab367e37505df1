using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Exchange;
using Interview.Exchange.Tables;

namespace Interview.Web.Hiring.Inviting;

/// <summary>Names and email addresses, typed in or pasted from a spreadsheet or an email.</summary>
/// <param name="Rows">The parsed rows, in order.</param>
public sealed record InviteeList(ImmutableArray<InviteeRow> Rows)
{
    private const int MaxNameLength = 200;
    private const int MaxRows = 5000;
    private const char ByteOrderMark = '\uFEFF';

    /// <summary>The people to invite, without duplicates.</summary>
    public ImmutableArray<NewCandidate> People { get; } =
        [.. Rows.Where(row => row.State == InviteeRowState.Ready).Select(row => row.Person!)];

    /// <summary>The rows that have to be fixed or skipped before anyone is invited.</summary>
    public ImmutableArray<InviteeRow> Bad { get; } = Rows.RemoveAll(row => row.State != InviteeRowState.Bad);

    /// <summary>Why no row could be read, or null.</summary>
    public string? Error { get; private init; }

    /// <summary>Identifies the bad rows, so that skipping them never skips one that the user hasn't seen.</summary>
    public string BadRowsHash => InviteForm.Hash(Bad.Select(row => row.Text));

    /// <summary>The table and its columns; null for a plain list.</summary>
    internal InviteeTable? Table { get; private init; }

    /// <summary>Reads the people in a form.</summary>
    /// <param name="form">The text and the choices about it.</param>
    /// <param name="limitMinutes">The time limit, for rows that give extra time in percent.</param>
    internal static InviteeList Parse(InviteForm form, int limitMinutes)
    {
        var text = (form.People ?? "").TrimStart(ByteOrderMark).ReplaceLineEndings("\n");
        try
        {
            var cells = TableReader.Parse(text);
            TableLimits.Check(cells.Rows.Count, MaxRows, "rows");
            var lines = text.Split('\n');
            var table = InviteeTable.Create(cells, lines, form);
            if (table is { HasEmailColumn: false })
            {
                return new([]) { Table = table, Error = "Choose the column with the candidates' own email addresses." };
            }

            var rows = table is null ? ReadList(lines, form) : ReadTable(table, lines, form, limitMinutes);
            return new(Deduplicate(rows)) { Table = table };
        }
        catch (UnreadableException error) when (error.Line > 0 && InviteeLineParser.HasQuotedName(text))
        {
            return new(Deduplicate(ReadList(text.Split('\n'), form)));
        }
        catch (UnreadableException error)
        {
            return new([]) { Error = InviteeFile.Describe(error) };
        }
    }

    private static bool HasText(string text) => text.Any(char.IsLetterOrDigit);

    private static List<InviteeRow> ReadList(string[] lines, InviteForm form)
    {
        var linesAboveAddresses = lines.TakeWhile(line => !line.Contains('@', StringComparison.Ordinal)).ToList();
        var headerIndex = linesAboveAddresses.FindLastIndex(InviteeColumns.IsHeading);
        var rows = new List<InviteeRow>();
        foreach (var (index, line) in lines.Index())
        {
            if (index == headerIndex || !HasText(line))
            {
                continue;
            }

            if (index < headerIndex)
            {
                rows.Add(InviteeRow.ForTitle(index + 1, line.Trim()));
            }
            else
            {
                rows.AddRange(ReadLine(index + 1, line.Trim(), form));
            }
        }

        return rows;
    }

    private static List<InviteeRow> ReadTable(InviteeTable table, string[] lines, InviteForm form, int limitMinutes)
    {
        var rows = new List<InviteeRow>();
        foreach (var (index, row) in table.Table.Rows.Index())
        {
            // A Canvas gradebook has a second header row.
            if (index == table.HeaderIndex || row[0] == "Points Possible" || !row.Cells.Any(HasText))
            {
                continue;
            }

            var line = lines[row.Number - 1];
            var isPlainLine =
                row.Cells.Count == 1 && !line.Contains(table.Table.Separator!.Value, StringComparison.Ordinal);
            if (index < table.HeaderIndex)
            {
                rows.Add(InviteeRow.ForTitle(row.Number, line.Trim()));
            }
            else if (isPlainLine)
            {
                rows.AddRange(ReadLine(row.Number, line.Trim(), form));
            }
            else
            {
                rows.Add(table.ReadRow(row, line.Trim(), form, limitMinutes));
            }
        }

        return rows;
    }

    private static IEnumerable<InviteeRow> ReadLine(int number, string line, InviteForm form)
    {
        var people = InviteeLineParser.Parse(line);
        if (people is null)
        {
            return [InviteeRow.ForBadAddress(number, line, line)];
        }

        return people
            .Select(person => InviteeRow.ForPerson(number, line, person with { ExtraMinutes = form.ExtraMinutes }));
    }

    /// <summary>A person listed twice is invited once, with the name listed first and the most extra time.</summary>
    private static ImmutableArray<InviteeRow> Deduplicate(List<InviteeRow> rows)
    {
        var mentions = rows.Select(row => row.Person).OfType<NewCandidate>()
            .ToLookup(person => person.Email, StringComparer.OrdinalIgnoreCase);
        var seen = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        var result = new List<InviteeRow>();
        foreach (var row in rows)
        {
            if (row.Person?.Email is not { } email)
            {
                result.Add(row);
            }
            else if (seen.Add(email))
            {
                result.Add(row with { Person = MergeDuplicates(email, [.. mentions[email]]) });
            }
            else
            {
                result.Add(row with { State = InviteeRowState.Skipped, Note = "Duplicate: invited once" });
            }
        }

        return [.. result];
    }

    private static NewCandidate MergeDuplicates(string address, List<NewCandidate> mentions)
    {
        var usableNames = mentions.Select(person => person.Name).Where(name => name.Length is > 0 and <= MaxNameLength);
        return new(usableNames.FirstOrDefault(address), address, mentions.Max(person => person.ExtraMinutes));
    }
}

using System.Collections.Immutable;
using Interview.Data.Teams.Assessing;

namespace Interview.Web.Features.Teams.Inviting;

/// <summary>Names and email addresses as people type them, or paste them from a spreadsheet or an email.</summary>
/// <param name="People">Whom they name, nobody twice.</param>
/// <param name="Unclear">The lines that don't say which address a person has.</param>
internal sealed record PeopleList(ImmutableArray<NewCandidate> People, ImmutableArray<string> Unclear)
{
    private const int NameMost = 200;

    /// <summary>Reads everyone in a text. The names of a table's columns are no person, nor is its title.</summary>
    /// <param name="text">Addresses with or without names, or the rows of a table.</param>
    /// <param name="extraMinutes">How much longer these people have than others.</param>
    public static PeopleList Read(string text, int extraMinutes)
    {
        var lines = text.TrimStart('\uFEFF').ReplaceLineEndings("\n").Split('\n')
            .Where(line => line.Any(char.IsLetterOrDigit))
            .ToList();
        var (place, table) = lines.TakeWhile(line => !line.Contains('@', StringComparison.Ordinal))
            .Select(PeopleTable.Of).Index().LastOrDefault(header => header.Item is not null);
        var rows = lines.Skip(table is null ? 0 : place + 1)
            .Select(line => (Line: line.Trim(), People: table is null ? PeopleLine.Read(line) : table.Read(line)))
            .ToList();
        var people = rows.SelectMany(row => row.People ?? [])
            .GroupBy(person => person.Email, StringComparer.OrdinalIgnoreCase)
            .Select(same => new NewCandidate(NameOf(same) ?? same.Key, same.Key) { ExtraMinutes = extraMinutes });
        return new PeopleList([.. people], [.. rows.Where(row => row.People is null).Select(row => row.Line)]);
    }

    private static string? NameOf(IEnumerable<NewCandidate> mentions) =>
        mentions.Select(person => person.Name).FirstOrDefault(name => name.Length is > 0 and <= NameMost);
}

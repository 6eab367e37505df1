using System.CommandLine;
using Interview.Exchange.Spreadsheets;

namespace Interview.Cli;

/// <summary>The options of <c>import</c> that override how a table is read.</summary>
internal sealed class SheetArguments
{
    private static readonly string RoleNames = string.Join(", ", Enum.GetNames<ColumnRole>()).ToLowerInvariant();

    private readonly Option<int?> _sheet = new("--sheet") { Description = "The sheet of a workbook, from 1." };
    private readonly Option<int?> _header = new("--header") { Description = "The header's row number, or 0 for none." };
    private readonly Option<KeyStyle?> _key = new("--key") { Description = "How answers name the correct options." };

    private readonly Option<string?> _columns = new("--columns")
    {
        Description = $"The role of each column, separated by commas: {RoleNames}.",
        HelpName = "ROLES",
    };

    public static IEnumerable<string> Describe(SheetLayout layout)
    {
        var roles = string.Join(',', layout.Roles).ToLowerInvariant();
        var options = $"--header {layout.Header?.Number ?? 0} --columns {roles}";
        if (layout.KeyStyle is { } style)
        {
            options += $" --key {style}";
        }

        yield return $"Read with {options}";
        foreach (var (role, columns) in layout.Summarize())
        {
            yield return $"  {role}: {columns}";
        }
    }

    public void AddTo(Command command)
    {
        command.Add(_columns);
        command.Add(_key);
        command.Add(_header);
        command.Add(_sheet);
    }

    /// <summary>Reads the options that were given.</summary>
    /// <exception cref="FormatException">A role is unknown.</exception>
    public SheetOptions Parse(ParseResult arguments) => new(
        arguments.GetValue(_sheet) - 1,
        arguments.GetValue(_header),
        arguments.GetValue(_columns)?.Split(',').Select(ParseRole).ToList(),
        arguments.GetValue(_key));

    private static ColumnRole ParseRole(string name)
    {
        // Enum.TryParse would also accept a number.
        if (!name.Any(char.IsDigit) && Enum.TryParse<ColumnRole>(name, ignoreCase: true, out var role))
        {
            return role;
        }

        throw new FormatException($"\"{name}\" isn't a column role. Use {RoleNames}.");
    }
}

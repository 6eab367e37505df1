using Interview.Exchange.Spreadsheets;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Library.Questions.Imports;

/// <summary>Chooses a table's sheet, header, and columns.</summary>
public sealed partial class ImportColumns
{
    private const int NoHeaderRow = 0;

    [Parameter, EditorRequired] public required ImportEditor Editor { get; set; }

    private static IEnumerable<SelectOption> RoleOptions =>
        Enum.GetValues<ColumnRole>().Select(role => new SelectOption(GetValue(role), GetLabel(role)));

    private static IEnumerable<SelectOption> KeyOptions =>
        Enum.GetValues<KeyStyle>().Select(style => new SelectOption(style.ToString(), AnswerKey.Describe(style)));

    private SheetLayout? Layout => Editor.Session.Preview?.Layout;

    private static string GetValue(ColumnRole role) => role == ColumnRole.Ignore ? "" : role.ToString();

    private static string GetLabel(ColumnRole role) => role switch
    {
        ColumnRole.Ignore => "Not imported",
        ColumnRole.Answer => "Correct answer",
        ColumnRole.Options => "List of options",
        ColumnRole.Wrong => "Wrong answer",
        ColumnRole.FollowUps => "Follow-ups",
        ColumnRole.RedFlags => "Red flags",
        _ => role.ToString(),
    };

    private Task SetKeyStyle(string value) =>
        Editor.ChangeColumns(options => options with { KeyStyle = Enum.Parse<KeyStyle>(value) });

    private Task SetHeader(int index) => Editor.ChangeColumns(
        options => options with { HeaderRow = Layout?.FirstRows.ElementAtOrDefault(index)?.Number ?? NoHeaderRow });

    private Task SetRole(int column, string value)
    {
        var chosen = Enum.TryParse<ColumnRole>(value, out var parsed) ? parsed : ColumnRole.Ignore;
        return Editor.ChangeColumns(options => options with
        {
            Roles = Layout?.Roles.Select((role, index) => index == column ? chosen : role).ToList(),
        });
    }
}

using System.Collections.Immutable;
using Interview.Playback.Formatting;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Inviting;

public sealed partial class InviteeFields
{
    private const string Example = "Name <name@example.org>";

    // Each choice is a field, and ASP.NET Core refuses a form with more than 1,024.
    private const int MaxAddressChoices = 300;

    [Parameter, EditorRequired] public required InviteForm Form { get; set; }
    [Parameter, EditorRequired] public required InviteeList List { get; set; }

    private bool HasError => List.Error is not null || InviteForm.IsTooLong(List);

    private bool OffersChoices => List.Rows.Count(row => row.Addresses.Length > 1) <= MaxAddressChoices;

    private bool OffersSkipping => !List.Bad.IsEmpty && !List.People.IsEmpty;

    private ImmutableArray<InviteeRow> ValidRows => List.Rows.RemoveAll(row => row.State == InviteeRowState.Bad);

    private string BadRowsText => Numbers.Pluralize(List.Bad.Length, "row");

    private string SkipLabel => List.Bad.Length == 1 ? "Skip this row" : $"Skip these {BadRowsText}";

    private string DescribeList()
    {
        if (List.Rows.IsEmpty)
        {
            return List.Error ?? "";
        }

        var found = $"We found {Numbers.Pluralize(List.People.Length, "person", "people")}";
        if (InviteForm.IsTooLong(List))
        {
            return $"{found}. {InviteForm.TooLongMessage}";
        }

        if (List.Bad.IsEmpty)
        {
            return $"{found}.";
        }

        return Form.SkipsBadRows(List)
            ? $"{found}, and will skip {BadRowsText}."
            : $"{found}, and {BadRowsText} to fix or skip.";
    }
}

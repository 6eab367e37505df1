using Interview.Playback.Formatting;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.Inviting;

public sealed partial class InviteeRows
{
    private const int MaxTextLength = 90;

    private static string Truncate(string text) => text.Length > MaxTextLength ? $"{text[..MaxTextLength]}…" : text;

    private static string GetNote(InviteeRow row) =>
        row is { State: InviteeRowState.Ready, Person.ExtraMinutes: > 0 }
            ? Numbers.Pluralize(row.Person.ExtraMinutes, "extra minute")
            : row.Note;

    private static IEnumerable<SelectOption> ListAddresses(InviteeRow row) => row.Addresses
        .Select(address => new SelectOption(row.GetChoiceValue(address), address))
        .Prepend(new SelectOption("", "Which email address?"));
}

using System.Collections.Immutable;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;

namespace Interview.Web.Hiring.Inviting;

/// <summary>A person in the list, or a line with no recognizable person.</summary>
/// <param name="Line">The number of the line, from 1.</param>
/// <param name="Text">The line.</param>
/// <param name="State">How the row will be handled.</param>
/// <param name="Note">Why it's skipped, or what to fix; else empty.</param>
public sealed record InviteeRow(int Line, string Text, InviteeRowState State, string Note)
{
    /// <summary>The person in the row, or null if none was recognized.</summary>
    public NewCandidate? Person { get; init; }

    /// <summary>The addresses in its email cell. If there are several, the user chooses one.</summary>
    public ImmutableArray<string> Addresses { get; init; } = [];

    /// <summary>The form value that chooses an address in this row only.</summary>
    internal string GetChoiceValue(string address) => $"{address} {InviteForm.Hash(Addresses)}";

    internal static InviteeRow ForPerson(int line, string text, NewCandidate person) =>
        person.Name.Length == 0 || EmailedNames.IsPlain(person.Name)
            ? new(line, text, InviteeRowState.Ready, "") { Person = person }
            : new(line, text, InviteeRowState.Bad, "Use a plain name, without a link");

    internal static InviteeRow ForTitle(int line, string text) => InviteeLineParser.HasAddress(text)
        ? new(line, text, InviteeRowState.Bad, "Above the header")
        : new(line, text, InviteeRowState.Skipped, "Above the table: skipped");

    internal static InviteeRow ForBadAddress(int line, string text, string cell) =>
        new(line, text, InviteeRowState.Bad, cell.AsSpan().Count('@') switch
        {
            0 => "No email address",
            1 => "Check the email address",
            _ => "Give each person one email address",
        });
}

/// <summary>How a row will be handled.</summary>
public enum InviteeRowState
{
    /// <summary>The person is invited.</summary>
    Ready,

    /// <summary>The row is ignored, which doesn't omit any invitee.</summary>
    Skipped,

    /// <summary>No one is invited until it's fixed or skipped.</summary>
    Bad,
}

using System.Globalization;
using Interview.Data.Teams;
using Interview.Data.Teams.Assessing;

namespace Interview.Web.Features.Teams.Inviting;

/// <summary>The form that invites people, as it was filled in: after an error, all of it is shown again.</summary>
/// <param name="People">Names and addresses.</param>
/// <param name="Extra">Their extra time, in minutes.</param>
/// <param name="WantsEmails">Whether to email them.</param>
/// <param name="Known">The answer to what to do about those who are invited already; empty before it is asked.</param>
internal sealed record InviteForm(string People, string Extra, bool WantsEmails, string Known)
{
    public static InviteForm Empty { get; } = new("", "0", WantsEmails: true, "");

    public static string NoMinutes { get; } = $"Enter the extra time in minutes, from 0 to {Candidates.ExtraMost}.";

    public bool SkipsKnown => Known == "skip";

    public bool InvitesAgain => Known == "again";

    public static InviteForm Read(IFormCollection form) =>
        new($"{form["people"]}", $"{form["extra"]}", form["send"] == "on", $"{form["known"]}");

    /// <summary>Extra time as it was typed; null where it can't be given.</summary>
    public static int? Minutes(string? text) =>
        string.IsNullOrEmpty(text) ? 0
        : int.TryParse(text, CultureInfo.InvariantCulture, out var minutes)
            && minutes is >= 0 and <= Candidates.ExtraMost ? minutes
        : null;

    /// <summary>Whom to invite, or what to change first.</summary>
    public (IReadOnlyList<NewCandidate> People, string? Problem) Check()
    {
        if (Minutes(Extra) is not { } minutes)
        {
            return ([], NoMinutes);
        }

        var read = PeopleList.Read(People, minutes);
        var problem = !read.Unclear.IsEmpty
            ? $"No one was invited. Give each person one email address: {string.Join("; ", read.Unclear.Take(5))}."
            : read.People.IsEmpty ? "Enter a name and an email address."
            : read.People.FirstOrDefault(person => !EmailedNames.IsPlain(person.Name)) is { } linked
                ? $"No one was invited. Use a name without a link for {linked.Email}."
            : null;
        return (read.People, problem);
    }
}

using System.Globalization;
using Interview.Data.Teams;
using Interview.Data.Teams.Assessing;

namespace Interview.Web.Features.Teams.Inviting;

/// <summary>The form that invites people, as it was filled in: after an error, all of it is shown again.</summary>
internal sealed class InviteForm
{
    public static InviteForm Empty => new() { Extra = "0", Send = "on" };

    public static string NoMinutes { get; } = $"Enter the extra time in minutes, from 0 to {Candidates.ExtraMost}.";

    /// <summary>Names and addresses.</summary>
    public string? People { get; set; }

    /// <summary>Their extra time, in minutes.</summary>
    public string? Extra { get; set; }

    /// <summary>"on" to email them.</summary>
    public string? Send { get; set; }

    /// <summary>What to do about those who are invited already; null before it is asked.</summary>
    public string? Known { get; set; }

    public bool WantsEmails => Send == "on";

    public bool SkipsKnown => Known == "skip";

    public bool InvitesAgain => Known == "again";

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

        var read = PeopleList.Read(People ?? "", minutes);
        var problem = !read.Unclear.IsEmpty
            ? $"No one was invited. Give each person one email address: {string.Join("; ", read.Unclear.Take(5))}."
            : read.People.IsEmpty ? "Enter a name and an email address."
            : read.People.FirstOrDefault(person => !EmailedNames.IsPlain(person.Name)) is { } linked
                ? $"No one was invited. Use a name without a link for {linked.Email}."
            : null;
        return (read.People, problem);
    }
}

using System.Globalization;
using Interview.Data.Teams;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Features.Teams.Inviting;

/// <summary>Invites people to an assessment, and shows each new link once.</summary>
public sealed partial class CandidatesPage
{
    private const string Example = "Name <name@example.org>";

    private Assessment? _assessment;
    private IReadOnlyList<Candidate>? _candidates;
    private IReadOnlyList<Invitation> _invitations = [];
    private bool _isSent;
    private string? _emailProblem;
    private string? _publicLink;
    private string? _people;
    private string? _problem;

    /// <summary>The assessment's id.</summary>
    [Parameter]
    public Guid AssessmentId { get; set; }

    [Inject]
    private Assessments Assessments { get; set; } = null!;

    [Inject]
    private Candidates Candidates { get; set; } = null!;

    [Inject]
    private Invitations Invitations { get; set; } = null!;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    private string Address => $"{Start}/assessments/{AssessmentId}/candidates";

    /// <inheritdoc/>
    protected override async Task Read()
    {
        _assessment = await Assessments.Find(User, Id, AssessmentId);
        _candidates = await Candidates.Of(User, Id, AssessmentId);
    }

    private async Task Invite()
    {
        var form = await Context.Request.ReadFormAsync();
        _people = form["people"].ToString();
        var extra = int.TryParse(form["extra"], CultureInfo.InvariantCulture, out var minutes) ? minutes : 0;
        var read = PeopleList.Read(_people, extra);
        _problem = !read.Unclear.IsEmpty
            ? $"No one was invited. Add an email address to: {string.Join("; ", read.Unclear.Take(5))}."
            : read.People.IsEmpty ? "Enter a name and an email address."
            : read.People.FirstOrDefault(person => !EmailedNames.IsPlain(person.Name)) is { } linked
                ? $"No one was invited. Use a name without a link for {linked.Email}."
            : null;
        if (_problem is not null)
        {
            return;
        }

        if (await Candidates.Invite(User, Id, AssessmentId, read.People) is not { } links)
        {
            _problem = $"You can invite up to {Candidates.InvitedMost} people at a time.";
            return;
        }

        _invitations = [.. read.People.Zip(links, (person, link) => Write(person, link.Key))];
        var isToSend = form["send"] == "on";
        _emailProblem = isToSend ? await Invitations.Send(User, Id, Team!.Name, _invitations) : null;
        _isSent = isToSend && _emailProblem is null;
        _people = null;
        await Read();
    }

    private async Task Renew()
    {
        if (await Chosen() is { } candidate && await Candidates.Renew(User, Id, candidate.Id) is { } key)
        {
            var person = new NewCandidate(candidate.Name ?? "", candidate.Email ?? "", candidate.ExtraMinutes);
            _invitations = [Write(person, key)];
            await Read();
        }
    }

    private async Task Withdraw()
    {
        if (await Chosen() is { } candidate)
        {
            await Candidates.Withdraw(User, Id, candidate.Id);
        }

        Navigation.NavigateTo(Address);
    }

    private async Task Open()
    {
        var form = await Context.Request.ReadFormAsync();
        var most = int.TryParse(form["most"], CultureInfo.InvariantCulture, out var places) ? places : 0;
        var key = await Assessments.OpenToAll(User, Id, AssessmentId, most);
        _publicLink = key is null ? null : Invitations.LinkOf(key, Context.Request);
        await Read();
    }

    private async Task Close()
    {
        await Assessments.CloseToAll(User, Id, AssessmentId);
        Navigation.NavigateTo(Address);
    }

    /// <summary>The candidate whose button was pressed.</summary>
    private async Task<Candidate?> Chosen()
    {
        var form = await Context.Request.ReadFormAsync();
        return Guid.TryParse(form["candidate"], out var id)
            ? _candidates?.FirstOrDefault(candidate => candidate.Id == id)
            : null;
    }

    private Invitation Write(NewCandidate person, string key) =>
        Invitations.Write(Team!.Name, _assessment!.Terms, person, Invitations.LinkOf(key, Context.Request));
}

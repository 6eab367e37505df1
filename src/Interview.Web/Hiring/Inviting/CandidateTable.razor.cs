using Interview.Data.Teams;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Members;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Inviting;

/// <summary>The invitations that aren't in the ranking, with their status. Only curators see them.</summary>
public sealed partial class CandidateTable
{
    private CandidateList? _list;
    private SentInvitations? _renewed;
    private TeamOutcome? _refusal;

    [Parameter, EditorRequired] public required Organization Team { get; set; }
    [Parameter, EditorRequired] public required Assessment Assessment { get; set; }

    [SupplyParameterFromQuery(Name = "q")] private string? Search { get; set; }
    [SupplyParameterFromQuery] private string? ListPage { get; set; }
    [SupplyParameterFromQuery] private string? Problem { get; set; }
    [SupplyParameterFromForm(FormName = "renew", Name = "candidate")] private Guid? RenewedId { get; set; }
    [SupplyParameterFromForm(FormName = "extra", Name = "candidate")] private string? EditedId { get; set; }
    [CascadingParameter] private HttpContext Context { get; set; } = null!;
    [Inject] private Candidates Candidates { get; set; } = null!;
    [Inject] private InvitationSender Invitations { get; set; } = null!;
    [Inject] private NavigationManager Navigation { get; set; } = null!;
    [Inject] private TimeProvider Time { get; set; } = null!;

    private Guid User => Context.GetMemberId();

    private string? RefusalText => (_refusal ?? TeamRefusals.Parse(Problem)) is { } refusal
        ? $"Nothing changed. {TeamRefusals.DescribeForTeam(refusal)}"
        : null;

    /// <summary>A posted form shows its outcome here, even if the last candidate has just left the list.</summary>
    private bool IsHidden => _list?.Invited == 0 && RefusalText is null && EditedId is null;

    private bool ShowsSearch => _list?.Invited > Candidates.PageSize || !string.IsNullOrEmpty(Search);

    private string WithdrawUrl =>
        $"/teams/{Team.Id}/assessments/{Assessment.Id}/candidates/withdraw{Context.Request.QueryString}";

    protected override Task OnInitializedAsync() => LoadData();

    private async Task LoadData() =>
        _list = await Candidates.List(User, Team.Id, Assessment.Id, Search?.Trim() ?? "", Pager.ParsePage(ListPage));

    /// <summary>This page's URL with one query parameter set, or removed if the value is null.</summary>
    private string GetUrl(string name, string? value)
    {
        var changes = new Dictionary<string, object?>(StringComparer.Ordinal) { ["problem"] = null, [name] = value };
        return $"/{Navigation.ToBaseRelativePath(Navigation.GetUriWithQueryParameters(changes))}#invited";
    }

    private bool CanRenew(Candidate candidate)
    {
        var isUnfinished = candidate is { EndedAt: null, Name: not null } or { ReopenedMinutes: not null };
        return isUnfinished && (candidate.StartedAt is not null || Time.GetUtcNow() < Assessment.Terms.ClosesAt);
    }

    private async Task RenewLink()
    {
        if (await Candidates.Find(User, Team.Id, Assessment.Id, RenewedId ?? Guid.Empty) is not { } candidate)
        {
            _refusal = TeamOutcome.NotFound;
            return;
        }

        var result = await Invitations.Renew(User, Team, Assessment, candidate, Context.Request);
        _renewed = result.Value;
        _refusal = result.Succeeded ? null : result.Outcome;
        await LoadData();
    }
}

using Interview.Data.Teams;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Reports;
using Interview.Web.Shared;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Reports;

/// <summary>The answers that an interview opens with, and the form that chooses others.</summary>
public sealed partial class OpenerCards
{
    private OpenerList? _list;
    private string? _problem;

    /// <summary>The team's id.</summary>
    [Parameter, EditorRequired]
    public required Guid TeamId { get; set; }

    /// <summary>The candidate's id.</summary>
    [Parameter, EditorRequired]
    public required Guid CandidateId { get; set; }

    /// <summary>The URL of the candidate's report.</summary>
    [Parameter, EditorRequired]
    public required string Address { get; set; }

    /// <summary>Whether the current user can conduct interviews.</summary>
    [Parameter]
    public bool CanChoose { get; set; }

    [SupplyParameterFromForm(FormName = "openers", Name = "place")]
    private string[]? Sent { get; set; }

    [CascadingParameter]
    private HttpContext Context { get; set; } = null!;

    [Inject]
    private Openers Openers { get; set; } = null!;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    private List<int> PostedIndexes => [.. (Sent ?? []).Select(place => FormText.ParseInt(place) ?? -1)];

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync() =>
        _list = await Openers.GetForCandidate(Context.GetMemberId(), TeamId, CandidateId);

    private static string DescribeResult(AttemptItem item) =>
        item.Score switch { null => "", >= 1 => ", correct", > 0 => ", partly correct", _ => ", missed" };

    private bool IsChecked(AttemptItem item) =>
        _problem is null
            ? _list!.Chosen.Any(paperItem => paperItem.Place == item.Place)
            : PostedIndexes.Contains(item.Place);

    private async Task SaveSelection()
    {
        var outcome = await Openers.Choose(Context.GetMemberId(), TeamId, CandidateId, PostedIndexes);
        if (outcome != TeamOutcome.Succeeded)
        {
            _problem = TeamRefusals.DescribeForTeam(outcome);
            return;
        }

        Navigation.NavigateTo($"{Address}#openers");
    }
}

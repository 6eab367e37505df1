using Interview.Data.Teams;
using Interview.Data.Teams.Reports;
using Interview.Data.Teams.Rounds;
using Interview.Web.Hiring.Reports;
using Interview.Web.Shared;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.People.Table;

/// <summary>Decides on one round, or on the selected ones.</summary>
public sealed partial class DecisionForm(
    CandidateLists lists, CandidateDecisions decisions, NavigationManager navigation)
{
    internal const string Name = "decide";

    private string? _error;

    [Parameter, EditorRequired] public required CandidateTable Table { get; set; }
    [Parameter, EditorRequired] public required RenderFragment ChildContent { get; set; }
    [SupplyParameterFromForm(FormName = Name, Name = "round")] private string? Round { get; set; }
    [SupplyParameterFromForm(FormName = Name, Name = "selected")] private Guid[]? Selected { get; set; }
    [SupplyParameterFromForm(FormName = Name, Name = "decision")] private string? PostedDecision { get; set; }
    [SupplyParameterFromForm(FormName = Name, Name = "reason")] private string? Reason { get; set; }
    [SupplyParameterFromForm(FormName = Name, Name = ShownResults.FieldName)] private string? Shown { get; set; }
    [CascadingParameter] private HttpContext Context { get; set; } = null!;

    private async Task Decide()
    {
        HashSet<Guid> ids = Guid.TryParse(Round, out var round) ? [round] : [.. Selected ?? []];
        if (ids.Count == 0 || FormText.ParseEnum<Decision>(PostedDecision) is not { } decision)
        {
            _error = "Select at least one candidate, and choose Advance or Decline.";
            return;
        }

        _error = await Save(ids, decision);
        if (_error is null)
        {
            // A ranking keeps its order, so the member goes on from the same row.
            var row = Table.Query.IsRanking ? Table.List.Rows.FirstOrDefault(HasRound) : null;
            var fragment = row is null ? "#candidates" : $"#round-{row.Main.Id}";
            navigation.NavigateTo($"{Context.Request.Path}{Context.Request.QueryString}{fragment}");
        }

        bool HasRound(ListedCandidate listed) => listed.Rounds.Any(one => one.Id == round);
    }

    /// <summary>Returns an error message, or null.</summary>
    private async Task<string?> Save(HashSet<Guid> ids, Decision decision)
    {
        var user = Context.GetMemberId();
        var rounds = await lists.FindRounds(user, Table.Team.Id, ids) ?? [];
        if (ShownResults.FindChange(Shown, rounds.Select(ShownResult.Of), decision) is { } conflict)
        {
            return conflict;
        }

        var interviews = rounds.OfType<InterviewRound>().Select(interview => interview.Id).ToList();
        var outcome = await decisions.DecideRounds(
            user, Table.Team.Id, [.. ids.Except(interviews)], interviews, decision, FormText.NormalizeLines(Reason));
        return outcome == TeamOutcome.Succeeded ? null : TeamRefusals.DescribeForSelection(outcome);
    }
}

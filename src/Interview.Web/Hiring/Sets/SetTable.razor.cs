using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Sets;
using Interview.Playback.Formatting;
using Interview.Web.Hiring.Messages;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Sets;

/// <summary>A team's sets, with their candidates. Only a curator's menus need a circuit.</summary>
public sealed partial class SetTable(SetOverviews overviews, Assessments assessments, TimeProvider time)
{
    private IReadOnlyList<SetOverview> _sets = [];
    private ILookup<Guid, Assessment> _tests = null!;

    [Parameter, EditorRequired] public Guid TeamId { get; set; }

    [Parameter, EditorRequired] public Guid User { get; set; }

    [Parameter] public bool CanEdit { get; set; }

    [Parameter] public bool ShowsArchived { get; set; }

    /// <summary>What the member has to do for the sets and their tests.</summary>
    [Parameter] public IReadOnlyList<ActionItem> ActionItems { get; set; } = [];

    private string TeamUrl => $"/teams/{TeamId}";

    private int ArchivedCount => _sets.Count(set => set.IsArchived);

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        _tests = (await assessments.ListForTeam(User, TeamId) ?? []).ToLookup(test => test.Set);
        await LoadSets();
    }

    private static string DescribeSize(SetOverview set) => set.Draft.Questions == 0
        ? "No questions yet"
        : $"{Numbers.Pluralize(set.Draft.Questions, "question")} · {Numbers.Pluralize(set.Draft.Minutes, "minute")}";

    private async Task LoadSets() => _sets = await overviews.ListForTeam(User, TeamId) ?? [];

    private IEnumerable<ActionItem> ListActionItems(SetOverview set) =>
        ActionItems.Where(item => item.Subject == set.Id || _tests[set.Id].Any(test => test.Id == item.Subject));

    private string Describe(Assessment test)
    {
        var text = test.Candidates == 0
            ? "No one invited yet"
            : $"{Numbers.FormatCount(test.Started)} of {Numbers.FormatCount(test.Candidates)} started";
        if (_tests[test.Set].Skip(1).Any())
        {
            text = $"{test.Terms.Title}, {TimeText.FormatDateTime(test.Terms.OpensAt)}: {text}";
        }

        return test.IsCurrent(time.GetUtcNow()) ? text : $"{text} (closed)";
    }
}

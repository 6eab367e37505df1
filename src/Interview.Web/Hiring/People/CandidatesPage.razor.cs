using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Interviewing;
using Interview.Web.Hiring.People.Table;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.People;

/// <summary>A team's candidates: all of them, or the ranking of one test or of one set's interviews.</summary>
public sealed partial class CandidatesPage(
    Assessments assessments, LiveInterviews interviews, NavigationManager navigation)
{
    private CandidateTable? _table;
    private Assessment? _test;
    private Assessment? _invitationTest;
    private bool _isRedirected;

    [Parameter] public Guid? Set { get; set; }
    [Parameter] public Guid? AssessmentId { get; set; }
    [SupplyParameterFromQuery] private string? Show { get; set; }
    [SupplyParameterFromQuery] private string? Sort { get; set; }
    [SupplyParameterFromQuery] private string? Page { get; set; }
    [SupplyParameterFromQuery(Name = "q")] private string? Search { get; set; }

    /// <summary>The test of the invitation that's being changed, if it isn't the listed one.</summary>
    [SupplyParameterFromQuery(Name = "test")] private string? InvitationTest { get; set; }

    [Inject] private CandidateTableLoader Loader { get; set; } = null!;

    private string MissingResource => this switch
    {
        { AssessmentId: not null } => "test",
        { Set: not null } => "question set",
        _ => "team",
    };

    protected override async Task LoadData()
    {
        var query = CandidateQueryString.Parse(Show, Search, Sort, Page) with { Test = AssessmentId, Set = Set };
        _table = await Loader.Load(User, Team!, query);
        if (_table is null)
        {
            await RedirectIfInterviewOnly();
            return;
        }

        _test = AssessmentId is { } test ? await assessments.Find(User, Id, test) : null;
        _invitationTest = Guid.TryParse(InvitationTest, out var id) ? await assessments.Find(User, Id, id) : _test;
    }

    private static bool IsFirstInterview(CandidateTable table) =>
        table.Source is { } set && !table.List.Sources.Contains(set);

    private async Task RedirectIfInterviewOnly()
    {
        if (AssessmentId is { } id && await interviews.FindRecords(User, Id, id) is { } records)
        {
            _isRedirected = true;
            navigation.NavigateTo($"{TeamUrl}/sets/{records.Set}/interviews");
        }
    }
}

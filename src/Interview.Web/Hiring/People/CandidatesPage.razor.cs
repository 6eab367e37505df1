using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Interviews;
using Interview.Data.Teams.Leaks;
using Interview.Data.Teams.Rounds;
using Interview.Data.Teams.Sets;
using Interview.Web.Hiring.People.Table;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.People;

/// <summary>A team's candidates: all of them, or the ranking of one test or of one set's interviews.</summary>
public sealed partial class CandidatesPage(
    CandidateLists lists,
    Assessments assessments,
    QuestionSets sets,
    LiveInterviews interviews,
    ModelAnswerMatches matches,
    NavigationManager navigation)
{
    private CandidateTable? _table;
    private Assessment? _test;
    private bool _isRedirected;

    [Parameter] public Guid? Set { get; set; }
    [Parameter] public Guid? AssessmentId { get; set; }
    [SupplyParameterFromQuery] private string? Show { get; set; }
    [SupplyParameterFromQuery] private string? Sort { get; set; }
    [SupplyParameterFromQuery] private string? Page { get; set; }
    [SupplyParameterFromQuery(Name = "q")] private string? Search { get; set; }
    [SupplyParameterFromQuery] private string? Deleted { get; set; }

    private string MissingResource => this switch
    {
        { AssessmentId: not null } => "test",
        { Set: not null } => "question set",
        _ => "team",
    };

    protected override async Task LoadData()
    {
        var query = CreateQuery();
        var list = await lists.ListPage(User, Id, query, Context.RequestAborted);
        if (list is null)
        {
            await RedirectIfInterviewOnly();
            return;
        }

        _table = new CandidateTable(Team!, query, list);
        if (AssessmentId is { } test)
        {
            _test = await assessments.Find(User, Id, test);
            var records = list.Rows.Select(row => row.Main.Record);
            _table = _table with
            {
                Source = list.Sources.Single(source => source.Id == test),
                Flagged = await matches.ListFlagged(User, Id, test, records, Context.RequestAborted),
            };
        }
        else if (Set is { } id && await sets.Find(User, Id, id) is { } set)
        {
            _table = _table with { Source = new RoundSource(id, set.Title, OpensAt: null) };
        }
    }

    private static bool IsFirstInterview(CandidateTable table) =>
        table.Source is { } set && !table.List.Sources.Contains(set);

    private CandidateQuery CreateQuery() => new()
    {
        Test = AssessmentId,
        Set = Set,
        Stage = CandidateFilters.ParseStage(Show),
        Search = Search?.Trim() ?? "",
        Page = Pager.ParsePage(Page),
        Order = Sort switch
        {
            "name" or "-candidate" => CandidateOrder.Name,
            "next" => CandidateOrder.Stage,
            _ => CandidateOrder.Default,
        },
    };

    private async Task RedirectIfInterviewOnly()
    {
        if (AssessmentId is { } id && await interviews.FindRecords(User, Id, id) is { } records)
        {
            _isRedirected = true;
            navigation.NavigateTo($"{TeamUrl}/sets/{records.Set}/interviews");
        }
    }
}

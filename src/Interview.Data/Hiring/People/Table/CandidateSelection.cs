using Interview.Data.Hiring.Assessing;

namespace Interview.Data.Hiring.People.Table;

/// <summary>Filters, counts, sorts, and pages candidates. Scores are computed, so the database can't.</summary>
internal sealed class CandidateSelection
{
    private readonly CandidateQuery _query;
    private readonly List<HiringStage[]> _found;

    /// <summary>Applies a query to people.</summary>
    /// <param name="people">Each person's stages.</param>
    /// <param name="ranked">A ranking's stages, best first. Each has a row, even if a person has several.</param>
    public CandidateSelection(CandidateQuery query, List<HiringStage[]> people, List<HiringStage> ranked)
    {
        _query = query;
        _found = query.Search.Length == 0 ? people : people.FindAll(stages => stages.Any(query.MatchesSearch));
        var listed = _found.FindAll(stages => Array.Exists(stages, query.MatchesState));
        var rows = query.IsRanking
            ? ListRanked(listed, ranked)
            : listed.Select(stages => CreateRow(ChooseMainStage(stages), stages));
        Rows = [.. CandidateSorter.Sort(rows, query)];
    }

    /// <summary>The rows of all pages, in order.</summary>
    public List<ListedCandidate> Rows { get; }

    public int Total => _found.Count;

    public int UntoldCount => _found.Count(stages => Array.Exists(stages, stage => stage.IsUntold));

    private int PageCount => Math.Max(1, (Rows.Count + Candidates.PageSize - 1) / Candidates.PageSize);

    public int Page => Math.Clamp(_query.Page, 1, PageCount);

    public Dictionary<StageState, int> CountStates() => Enum.GetValues<StageState>().ToDictionary(
        state => state, state => _found.Count(stages => Array.Exists(stages, stage => _query.IsInState(stage, state))));

    public Dictionary<RankingGroup, int> CountGroups() => Rows
        .DistinctBy(row => (RankingGroups.Of(row.Main), Person: row.Stages[0].Id))
        .CountBy(row => RankingGroups.Of(row.Main))
        .ToDictionary();

    public List<ListedCandidate> ListPage() =>
        [.. Rows.Skip((Page - 1) * Candidates.PageSize).Take(Candidates.PageSize)];

    private IEnumerable<ListedCandidate> ListRanked(List<HiringStage[]> people, List<HiringStage> ranked)
    {
        var byStage = people.SelectMany(stages => stages, (stages, stage) => (stage.Id, stages)).ToDictionary();
        return ranked.Where(stage => byStage.ContainsKey(stage.Id))
            .Select(stage => CreateRow(stage, byStage[stage.Id]));
    }

    private ListedCandidate CreateRow(HiringStage main, HiringStage[] stages) =>
        new(main, stages) { Selectable = FindSelectable(main, stages) };

    /// <summary>Returns the newest of the most urgent stages that the filter includes.</summary>
    private HiringStage ChooseMainStage(HiringStage[] stages)
    {
        if (stages is [var only])
        {
            return only;
        }

        return stages.Where(_query.MatchesState)
            .OrderBy(stage => stage.State).ThenByDescending(stage => stage.Id)
            .First();
    }

    private HiringStage? FindSelectable(HiringStage main, HiringStage[] stages)
    {
        // A selection can also be decided, so it never reaches into another role.
        if (_query.IsUntold && !main.IsUntold)
        {
            return Array.FindLast(stages, stage => stage.IsUntold && stage.Record == main.Record);
        }

        if (main is TestStage { IsLeftToInterview: true })
        {
            return Array.Find(
                stages, stage => stage is InterviewStage { Interview.IsAboutTest: true, IsDecidable: true }
                && stage.Record == main.Record
                && _query.MatchesState(stage));
        }

        if (!main.IsDecidable || !_query.MatchesState(main))
        {
            return null;
        }

        if (_query.IsRanking || main.IsUntold)
        {
            return main;
        }

        var undecided = Array.FindAll(stages, stage => stage.State == StageState.ToDecide);
        return undecided is [var only] && only.Id == main.Id ? main : null;
    }
}

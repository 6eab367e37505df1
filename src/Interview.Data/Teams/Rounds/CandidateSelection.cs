using Interview.Data.Teams.Assessing;

namespace Interview.Data.Teams.Rounds;

/// <summary>Filters, counts, sorts, and pages candidates. Scores are computed, so the database can't.</summary>
internal sealed class CandidateSelection
{
    private readonly CandidateQuery _query;
    private readonly List<CandidateRound[]> _found;

    /// <summary>Applies a query to people.</summary>
    /// <param name="people">Each person's rounds.</param>
    /// <param name="ranked">A ranking's rounds, best first. Each has a row, even if a person has several.</param>
    public CandidateSelection(CandidateQuery query, List<CandidateRound[]> people, List<CandidateRound> ranked)
    {
        _query = query;
        _found = query.Search.Length == 0 ? people : people.FindAll(rounds => rounds.Any(query.MatchesSearch));
        var listed = _found.FindAll(rounds => Array.Exists(rounds, query.MatchesStage));
        var rows = query.IsRanking
            ? ListRanked(listed, ranked)
            : listed.Select(rounds => CreateRow(ChooseMainRound(rounds), rounds));
        Rows = [.. CandidateSorter.Sort(rows, query)];
    }

    /// <summary>The rows of all pages, in order.</summary>
    public List<ListedCandidate> Rows { get; }

    public int Total => _found.Count;

    public int UntoldCount => _found.Count(rounds => Array.Exists(rounds, round => round.IsUntold));

    private int PageCount => Math.Max(1, (Rows.Count + Candidates.PageSize - 1) / Candidates.PageSize);

    public int Page => Math.Clamp(_query.Page, 1, PageCount);

    public Dictionary<RoundStage, int> CountStages() => Enum.GetValues<RoundStage>().ToDictionary(
        stage => stage, stage => _found.Count(rounds => Array.Exists(rounds, round => _query.IsInStage(round, stage))));

    public Dictionary<RankingGroup, int> CountGroups() => Rows
        .DistinctBy(row => (RankingGroups.Of(row.Main), Person: row.Rounds[0].Id))
        .CountBy(row => RankingGroups.Of(row.Main))
        .ToDictionary();

    public List<ListedCandidate> ListPage() =>
        [.. Rows.Skip((Page - 1) * Candidates.PageSize).Take(Candidates.PageSize)];

    private IEnumerable<ListedCandidate> ListRanked(List<CandidateRound[]> people, List<CandidateRound> ranked)
    {
        var byRound = people.SelectMany(rounds => rounds, (rounds, round) => (round.Id, rounds)).ToDictionary();
        return ranked.Where(round => byRound.ContainsKey(round.Id))
            .Select(round => CreateRow(round, byRound[round.Id]));
    }

    private ListedCandidate CreateRow(CandidateRound main, CandidateRound[] rounds) =>
        new(main, rounds) { Selectable = FindSelectable(main, rounds) };

    /// <summary>Returns the newest of the most urgent rounds that the filter includes.</summary>
    private CandidateRound ChooseMainRound(CandidateRound[] rounds)
    {
        if (rounds is [var only])
        {
            return only;
        }

        return rounds.Where(_query.MatchesStage)
            .OrderBy(round => round.Stage).ThenByDescending(round => round.Id)
            .First();
    }

    private CandidateRound? FindSelectable(CandidateRound main, CandidateRound[] rounds)
    {
        // A selection can also be decided, so it never reaches into another role.
        if (_query.IsUntold && !main.IsUntold)
        {
            return Array.FindLast(rounds, round => round.IsUntold && round.Record == main.Record);
        }

        if (main is TestRound { IsLeftToInterview: true })
        {
            return Array.Find(
                rounds, round => round is InterviewRound { Interview.IsAboutTest: true, IsDecidable: true }
                && round.Record == main.Record
                && _query.MatchesStage(round));
        }

        if (!main.IsDecidable || !_query.MatchesStage(main))
        {
            return null;
        }

        if (_query.IsRanking || main.IsUntold)
        {
            return main;
        }

        var undecided = Array.FindAll(rounds, round => round.Stage == RoundStage.ToDecide);
        return undecided is [var only] && only.Id == main.Id ? main : null;
    }
}

using Interview.Data.Teams.Assessing;

namespace Interview.Data.Teams.Rounds;

/// <summary>Filters, counts, sorts, and pages candidates. Scores are computed, so the database can't.</summary>
internal sealed class CandidateSelection
{
    private readonly CandidateQuery _query;
    private readonly List<CandidateRound[]> _found;
    private readonly List<CandidateRound> _listed;

    /// <summary>Applies a query to each candidate's rounds. A ranking's candidates come best first.</summary>
    public CandidateSelection(CandidateQuery query, List<CandidateRound[]> candidates)
    {
        _query = query;
        _found = query.Search.Length == 0 ? candidates : candidates.FindAll(rounds => rounds.Any(query.MatchesSearch));
        _listed = [.. _found.Select(ChooseMainRound).OfType<CandidateRound>()];
    }

    public int Total => _found.Count;

    public int ListedCount => _listed.Count;

    public int UntoldCount => _found.Count(rounds => Array.Exists(rounds, round => round.IsUntold));

    private int PageCount => Math.Max(1, (_listed.Count + Candidates.PageSize - 1) / Candidates.PageSize);

    public int Page => Math.Clamp(_query.Page, 1, PageCount);

    public Dictionary<RoundStage, int> CountStages() => Enum.GetValues<RoundStage>().ToDictionary(
        stage => stage, stage => _found.Count(rounds => Array.Exists(rounds, round => round.Stage == stage)));

    public Dictionary<RankingGroup, int> CountGroups() => _listed.CountBy(RankingGroups.Of).ToDictionary();

    public List<CandidateRound> ListPage() =>
        [.. Sort().Skip((Page - 1) * Candidates.PageSize).Take(Candidates.PageSize)];

    /// <summary>Returns the newest of the most urgent rounds, or null if the filter excludes the candidate.</summary>
    private CandidateRound? ChooseMainRound(CandidateRound[] rounds)
    {
        if (rounds is [var only])
        {
            return _query.MatchesStage(only) ? only : null;
        }

        return rounds.Where(_query.MatchesStage)
            .OrderBy(round => round.Stage).ThenByDescending(round => round.Id)
            .FirstOrDefault();
    }

    private IEnumerable<CandidateRound> Sort() => _query switch
    {
        { Order: CandidateOrder.Name } => _listed.OrderBy(round => round.Name, StringComparer.InvariantCulture),
        { IsRanking: false } => _listed.OrderBy(round => round.Stage).ThenByDescending(round => round.Id),
        { Order: CandidateOrder.Stage } => _listed.OrderBy(round => round.Stage),
        { Test: not null } => _listed.OrderBy(RankingGroups.Of),
        _ => _listed,
    };
}

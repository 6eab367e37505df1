using Interview.Data.Hiring.Reports;
using Interview.Practice.Scoring;

namespace Interview.Data.Hiring.People.Table;

/// <summary>Sorts the rows of the candidates table. Rows that tie keep their default order.</summary>
internal static class CandidateSorter
{
    public static IEnumerable<ListedCandidate> Sort(IEnumerable<ListedCandidate> rows, CandidateQuery query)
    {
        var sorted = query switch
        {
            { IsRanking: false } => rows.OrderBy(row => row.Main.State).ThenByDescending(row => row.Main.Id),
            { Test: not null } => rows.OrderBy(row => RankingGroups.Of(row.Main)),
            _ => rows,
        };
        return query.Order switch
        {
            CandidateOrder.Name when query.IsDescending =>
                sorted.OrderByDescending(row => row.Main.Name, StringComparer.InvariantCulture),
            CandidateOrder.Name => sorted.OrderBy(row => row.Main.Name, StringComparer.InvariantCulture),
            CandidateOrder.State => sorted.OrderBy(row => row.Main.State),
            CandidateOrder.Test => SortByColumn(sorted, query, row => row.ListTests(query), GetResult),
            CandidateOrder.TestDecision => SortByColumn(sorted, query, row => row.ListTests(query), GetDecision),
            CandidateOrder.Interview => SortByColumn(sorted, query, row => row.ListInterviews(query), GetResult),
            CandidateOrder.InterviewDecision =>
                SortByColumn(sorted, query, row => row.ListInterviews(query), GetDecision),
            _ => sorted,
        };
    }

    /// <summary>Of a person's stages in the column, the newest one that has a value counts.</summary>
    private static IEnumerable<ListedCandidate> SortByColumn(
        IEnumerable<ListedCandidate> rows,
        CandidateQuery query,
        Func<ListedCandidate, IEnumerable<HiringStage>> listStages,
        Func<HiringStage, (double?, double?)?> getValue)
    {
        var valuesFirst = rows
            .Select(row => (Row: row, Value: listStages(row).Select(getValue).LastOrDefault(key => key is not null)))
            .OrderBy(entry => entry.Value is null);
        var sorted = query.IsDescending
            ? valuesFirst.ThenByDescending(entry => entry.Value)
            : valuesFirst.ThenBy(entry => entry.Value);
        return sorted.Select(entry => entry.Row);
    }

    private static (double?, double?)? GetResult(HiringStage stage) => stage switch
    {
        TestStage { Result: { Highest: > 0 } result } =>
            (new CandidateScore(result.Points, result.Highest).RankingShare, null),
        InterviewStage { Interview: { Scorecards.Length: > 0 } interview } =>
            (interview.AverageRecommendation, interview.Share),
        _ => null,
    };

    /// <summary>One direction starts with those who advance, and the other with those who were declined.</summary>
    private static (double?, double?)? GetDecision(HiringStage stage) => stage.Decision switch
    {
        Decision.Advance => (0, (int)stage.State),
        Decision.Decline => (2, (int)stage.State),
        _ => (1, (int)stage.State),
    };
}

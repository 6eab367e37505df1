using Interview.Data.Hiring.Leaks;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.People.Table;
using Interview.Data.Hiring.Sets;

namespace Interview.Web.Hiring.People.Table;

/// <summary>Loads one page of the candidates table.</summary>
internal sealed class CandidateTableLoader(CandidateLists lists, QuestionSets sets, ModelAnswerMatches matches)
{
    /// <summary>Returns null if the member can't see the query's test or set.</summary>
    public async Task<CandidateTable?> Load(Guid user, Team team, CandidateQuery query)
    {
        if (await lists.ListPage(user, team.Id, query) is not { } list)
        {
            return null;
        }

        var table = new CandidateTable(team, query with { Page = list.Page }, list);
        if (query.Test is { } test)
        {
            return table with
            {
                Source = list.Sources.Single(source => source.Id == test),
                Flagged = await matches.ListFlagged(user, team.Id, test, list.Rows.Select(row => row.Main.Record)),
            };
        }

        var set = query.Set is { } id ? await sets.Find(user, team.Id, id) : null;
        return set is null ? table : table with { Source = new StageSource(set.Id, set.Title, OpensAt: null) };
    }
}

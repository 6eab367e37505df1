using Interview.Data.Teams.Rounds;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.People.Table;

/// <summary>Keeps the table's filter, search, order, and page in its URL.</summary>
internal static class CandidateQueryString
{
    private static readonly Dictionary<string, RoundStage> Stages = new(StringComparer.Ordinal)
    {
        ["decide"] = RoundStage.ToDecide,
        ["review"] = RoundStage.ToGrade,
        ["waiting"] = RoundStage.Waiting,
        ["decided"] = RoundStage.Decided,
    };

    public static CandidateQuery Parse(string? show, string? search, string? sort, string? page) => new()
    {
        Stage = Stages.TryGetValue(show ?? "", out var stage) ? stage : null,
        IsUntold = show == CandidateUrls.Untold,
        Search = search?.Trim() ?? "",
        Page = Pager.ParsePage(page),
        Order = sort switch
        {
            "name" or "-candidate" => CandidateOrder.Name,
            "next" => CandidateOrder.Stage,
            _ => CandidateOrder.Default,
        },
    };

    public static QueryString ToQueryString(this CandidateQuery query)
    {
        KeyValuePair<string, string?>[] parameters =
        [
            new("show", query.IsUntold ? CandidateUrls.Untold : Stages.FirstOrDefault(x => x.Value == query.Stage).Key),
            new("q", query.Search),
            new("sort", query.Order switch { CandidateOrder.Name => "name", CandidateOrder.Stage => "next", _ => "" }),
            new("page", query.Page > 1 ? $"{query.Page}" : ""),
        ];
        return QueryString.Create(parameters.Where(parameter => !string.IsNullOrEmpty(parameter.Value)));
    }
}

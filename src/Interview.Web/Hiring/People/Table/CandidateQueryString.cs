using Interview.Data.Hiring.People.Table;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.People.Table;

/// <summary>Keeps the table's filter, search, order, and page in its URL.</summary>
internal static class CandidateQueryString
{
    private static readonly Dictionary<string, StageState> States = new(StringComparer.Ordinal)
    {
        ["decide"] = StageState.ToDecide,
        ["review"] = StageState.ToGrade,
        ["waiting"] = StageState.Waiting,
        ["decided"] = StageState.Decided,
    };

    private static readonly Dictionary<string, CandidateOrder> Orders = new(StringComparer.Ordinal)
    {
        ["name"] = CandidateOrder.Name,
        ["next"] = CandidateOrder.State,
        ["test"] = CandidateOrder.Test,
        ["test-decision"] = CandidateOrder.TestDecision,
        ["interview"] = CandidateOrder.Interview,
        ["interview-decision"] = CandidateOrder.InterviewDecision,
    };

    public static CandidateQuery Parse(string? show, string? search, string? sort, string? page)
    {
        var key = sort ?? "";
        var order = Orders.GetValueOrDefault(key.TrimStart('-'));
        return new CandidateQuery
        {
            State = States.TryGetValue(show ?? "", out var state) ? state : null,
            IsUntold = show == CandidateUrls.Untold,
            Search = search?.Trim() ?? "",
            Page = Pager.ParsePage(page),
            Order = order,
            IsDescending = order != CandidateOrder.Default && key.StartsWith('-'),
        };
    }

    public static QueryString ToQueryString(this CandidateQuery query)
    {
        var order = Orders.FirstOrDefault(entry => entry.Value == query.Order).Key;
        KeyValuePair<string, string?>[] parameters =
        [
            new("show", query.IsUntold ? CandidateUrls.Untold : States.FirstOrDefault(x => x.Value == query.State).Key),
            new("q", query.Search),
            new("sort", query.IsDescending ? $"-{order}" : order),
            new("page", query.Page > 1 ? $"{query.Page}" : ""),
        ];
        return QueryString.Create(parameters.Where(parameter => !string.IsNullOrEmpty(parameter.Value)));
    }
}

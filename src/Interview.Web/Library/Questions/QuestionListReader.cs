using Interview.Questions;
using Interview.Web.Library.Bookmarks;
using Interview.Web.Library.Search;
using Interview.Web.Shared.Visitors;

namespace Interview.Web.Library.Questions;

/// <summary>Builds lists of questions for the current visitor, from the bank and their own.</summary>
internal sealed class QuestionListReader(
    QuestionBank bank,
    BankSearch search,
    OwnQuestionSearch ownSearch,
    VisitorProgress progress,
    ITodayList today,
    CurrentLearner learner)
{
    /// <summary>Parses a list's URL. It comes from the visitor, so only its query string is read.</summary>
    public SearchQuery Parse(string url)
    {
        var queryStart = url.IndexOf('?', StringComparison.Ordinal);
        return SearchQuery.Parse(bank, SearchCategory.Questions, queryStart < 0 ? "" : url[queryStart..]);
    }

    /// <summary>Whether a query's words can't be searched yet, because the index is still being built.</summary>
    public bool IsSearchPending(SearchQuery query) =>
        query.Text.Length > 0 && query.Saved != BookmarkFilter.Mine && !search.IsReady;

    public async Task<int> CountOwn() => (await GetOwn()).Count;

    public async Task<QuestionList> Load(SearchQuery query)
    {
        var skills = await progress.Skills;
        var due = await today.ListDueQuestions();
        var own = await GetOwn();
        return QuestionList.Build(
            query,
            bank,
            filter => filter.Saved == BookmarkFilter.Mine ? own.Find(filter) : search.Find(filter, own),
            id => QuestionStatuses.Compute(skills.GetValueOrDefault(id), due.Contains(id)),
            await progress.SavedItems);
    }

    private async Task<BankSearch> GetOwn()
    {
        var state = await learner.GetState();
        return await ownSearch.GetForLearner(state is { HasOwnQuestions: true } ? state.User : null);
    }
}

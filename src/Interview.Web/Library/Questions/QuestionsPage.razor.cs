using Interview.Questions;
using Interview.Web.Library.Bookmarks;
using Interview.Web.Library.Search;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Library.Questions;

/// <summary>Lists the bank's and the learner's questions that match the URL's filters.</summary>
public sealed partial class QuestionsPage(QuestionBank bank)
{
    private SearchQuery _query = null!;
    private BankSearch _ownSearch = null!;
    private QuestionList _list = null!;
    private bool _isSearchPending;

    [CascadingParameter] private HttpContext Context { get; set; } = null!;
    [Inject] private BankSearch Search { get; set; } = null!;
    [Inject] private OwnQuestionSearch Own { get; set; } = null!;
    [Inject] private VisitorProgress Progress { get; set; } = null!;

    [Inject] private ITodayList Today { get; set; } = null!;

    private bool IsMine => _query.Kept == BookmarkFilter.Mine;

    private bool UsesMoreFilters => _query is not { Kind: null, Level: null, Kept: BookmarkFilter.All };

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        var skills = await Progress.Skills;
        var due = await Today.ListDueQuestions();
        _query = SearchQuery.Parse(bank, SearchCategory.Questions, Context.Request.QueryString.ToString());
        _ownSearch = await Own.GetForLearner(Context.User.GetVisitorId());
        _isSearchPending = _query.Text.Length > 0 && !IsMine && !Search.IsReady;
        _list = QuestionList.Build(
            _isSearchPending ? _query with { Text = "" } : _query,
            bank,
            query => IsMine ? _ownSearch.Find(query) : Search.Find(query, _ownSearch),
            id => QuestionStatuses.Compute(skills.GetValueOrDefault(id), due.Contains(id)),
            await Progress.SavedItems);
    }

    /// <summary>
    /// The bank isn't searched while the learner's own questions are shown, so its bookmarks aren't counted.
    /// </summary>
    private int? CountForFilter(BookmarkFilter view)
    {
        if (view == BookmarkFilter.Mine)
        {
            return _ownSearch.Count;
        }

        return IsMine ? null : _list.KeptCounts[view];
    }
}

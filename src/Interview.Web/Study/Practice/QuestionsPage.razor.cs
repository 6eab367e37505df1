using Interview.Questions;
using Interview.Web.Library.Bookmarks;
using Interview.Web.Library.Questions;
using Interview.Web.Library.Search;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Study.Practice;

/// <summary>Shows the questions that match the URL's filters.</summary>
public sealed partial class QuestionsPage(QuestionBank bank)
{
    private SearchQuery _query = null!;
    private QuestionList? _list;
    private int _ownCount;
    private bool _isSearchPending;

    [CascadingParameter] private HttpContext Context { get; set; } = null!;

    [Inject] private QuestionListReader Lists { get; set; } = null!;

    private bool IsMine => _query.Saved == BookmarkFilter.Mine;

    private bool UsesMoreFilters => _query is not { Kind: null, Level: null, Saved: BookmarkFilter.All };

    private string Description => $"{bank.Questions.Length} questions, every answer sourced.";

    /// <summary>A status that no question has is left out, unless it's the chosen one.</summary>
    private IEnumerable<FilterOption> Statuses =>
        from status in Enum.GetValues<QuestionStatus>()
        let count = _list!.Counts.GetValueOrDefault(status)
        where count > 0 || status == _query.Status
        select QuestionFilters.CreateOption(status, count);

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        _query = Lists.Parse(Context.Request.QueryString.ToString());
        _isSearchPending = Lists.IsSearchPending(_query);
        _ownCount = await Lists.CountOwn();
        _list = await Lists.Load(_isSearchPending ? _query with { Text = "" } : _query);
    }

    /// <summary>
    /// The bank isn't searched while the learner's own questions are shown, so its bookmarks aren't counted.
    /// </summary>
    private int? CountForFilter(BookmarkFilter view)
    {
        if (view == BookmarkFilter.Mine)
        {
            return _ownCount;
        }

        return IsMine ? null : _list!.SavedCounts[view];
    }
}

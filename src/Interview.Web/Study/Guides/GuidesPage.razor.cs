using Interview.Web.Library.Bookmarks;
using Interview.Web.Library.Search;
using Interview.Web.Library.Topics;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.OutputCaching;

namespace Interview.Web.Study.Guides;

/// <summary>All there is to read: the subjects on the left, and one of them, or a search, on the right.</summary>
public sealed partial class GuidesPage
{
    private const string Summary =
        "What each topic is, why interviewers ask about it, the trade-offs, and what to say.";

    private GuideProgress _progress = null!;
    private NextGuide? _next;
    private IEnumerable<SearchEntry>? _matches;
    private Chapter? _chosen;
    private ReferenceShelf? _reference;
    private bool _isShared;

    /// <summary>The slug of the subject that the URL names, if any.</summary>
    [Parameter] public string? Module { get; set; }

    /// <summary>What to list: <c>open</c>, <c>done</c> or <c>bookmarks</c>; else everything.</summary>
    [SupplyParameterFromQuery] private string? Kept { get; set; }

    [SupplyParameterFromQuery(Name = "q")] private string? Words { get; set; }

    [CascadingParameter] private HttpContext Context { get; set; } = null!;

    private BookmarkFilter View => BookmarkList.ParseFilter(SearchCategory.Guides, Kept);

    private bool IsGlossary => _reference == ReferenceShelf.Glossary;

    private bool IsOverview => _chosen is null && _reference is null;

    private bool IsFiltered => IsOverview && (View != BookmarkFilter.All || _matches is not null);

    private IEnumerable<string> MostAskedTopics => Bank.Ranking.Select(entry => entry.Topic);

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        _chosen = Chapters.All.FirstOrDefault(chapter => chapter.Module.Slug == Module);
        _reference = ReferenceShelf.Find(Context.Request.Path);
        if (_chosen is not null)
        {
            // A subject has a form, whose token belongs to one browser, and which names the URL to return to.
            Context.Features.Get<IOutputCacheFeature>()?.Context.AllowCacheStorage = false;
            _isShared = $"/{Navigation.ToBaseRelativePath(Navigation.Uri)}" == _chosen.Address
                && await Progress.IsEmpty();
        }
        else if (_reference is null)
        {
            _matches = string.IsNullOrWhiteSpace(Words) ? null : Search.Find(Words, SearchCategory.Guides);
            _progress = await GuideProgress.Load(Progress);
            var day = await VisitorDay.Summary;
            _next = NextGuide.Find(Chapters.All, _progress, day, Syllabus.WithOwnQuestions([], round: day.Round));
        }
    }

    /// <summary>The chapter of the guide to read next, or else the first chapter.</summary>
    private Chapter? FindOpenChapter() =>
        Chapters.All.FirstOrDefault(chapter => chapter.Module == _next?.Section.Topic.Module)
            ?? Chapters.All.FirstOrDefault();

    private GuideList ListGuides(BookmarkFilter view) => GuideList.Build(Chapters.All, view, _matches, _progress);
}

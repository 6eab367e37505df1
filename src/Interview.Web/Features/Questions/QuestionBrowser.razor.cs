using System.Collections.Frozen;
using System.Collections.Immutable;
using Interview.Data.Bookmarks;
using Interview.Data.Learning;
using Interview.Practice.Learning;
using Interview.Questions;
using Interview.Web.Components.Kit;
using Interview.Web.Features.Bookmarks;
using Interview.Web.Features.Search;
using Interview.Web.Features.Visitors;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Authorization;

namespace Interview.Web.Features.Questions;

/// <summary>Holds what is asked for, and asks the bank anew at each change.</summary>
public sealed partial class QuestionBrowser(
    QuestionBank bank, KnownSkills skills, KeptItems keptItems, NavigationManager navigation, TimeProvider time)
{
    private static readonly ImmutableArray<QuestionStatus> Statuses =
        [QuestionStatus.New, QuestionStatus.Due, QuestionStatus.Missed, QuestionStatus.Solved];

    private SearchQuery _query = new();
    private QuestionList _list = null!;
    private bool _isEarly;
    private IReadOnlyDictionary<string, SkillRecord> _skills = ImmutableDictionary<string, SkillRecord>.Empty;
    private IReadOnlyDictionary<string, KeptItem> _kept = ImmutableDictionary<string, KeptItem>.Empty;
    private BankSearch _own = BankSearch.Among([], bank);

    [CascadingParameter]
    private Task<AuthenticationState> Authentication { get; set; } = null!;

    [Inject]
    private BankSearch Search { get; set; } = null!;

    [Inject]
    private OwnSearch Own { get; set; } = null!;

    private bool IsMine => _query.Kept == KeptView.Mine;

    private IEnumerable<Question> Kinds => bank.Questions.DistinctBy(question => question.Kind, StringComparer.Ordinal);

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        var asked = SearchQuery.Read(bank, Shelf.Questions, new Uri(navigation.Uri).Query);
        Ask(asked);
        if (await Authentication.VisitorId() is { } user)
        {
            _own = await Own.Of(user);
            _skills = await skills.Of(user);
            _kept = (await keptItems.Of(user)).ToFrozenDictionary(kept => kept.Item, StringComparer.Ordinal);
            Ask(asked);
        }

        Turn(asked.Page);
    }

    private void Ask(SearchQuery query)
    {
        var now = time.GetUtcNow();
        _query = query with { Page = 1 };
        _isEarly = query.Text.Length > 0 && !IsMine && !Search.IsReady;
        _list = QuestionList.Of(
            _isEarly ? _query with { Text = "" } : _query,
            bank,
            asked => IsMine ? _own.Find(asked) : Search.Find(asked, _own),
            id => QuestionStatuses.Of(_skills.GetValueOrDefault(id), now),
            _kept);
    }

    private void Turn(int page) =>
        _query = _query with { Page = Math.Min(page, Pager.Count(_list.Rows.Length, SearchQuery.PageSize)) };

    /// <summary>Each of them narrows down what the other leaves; pressed again, it does so no more.</summary>
    private void Narrow(KeptView view) => Ask(_query with { Kept = _query.Kept == view ? KeptView.All : view });

    private static string Pressed(bool isPressed) => isPressed ? "true" : "false";

    private string TopicName(string? slug) =>
        bank.Topics.FirstOrDefault(topic => topic.Slug == slug)?.Title
        ?? bank.Topics.FirstOrDefault(topic => topic.Module.Slug == slug)?.Module.Title
        ?? "";

    /// <summary>The modules; with words, the modules and topics that have them in their names.</summary>
    private Task<IEnumerable<string>> FindTopics(string? words, CancellationToken cancel)
    {
        var modules = bank.Topics.Select(topic => topic.Module.Slug).Distinct(StringComparer.Ordinal);
        return Task.FromResult(string.IsNullOrWhiteSpace(words) || words == TopicName(_query.Topic)
            ? modules
            : modules.Concat(bank.Topics.Select(topic => topic.Slug))
                .Where(slug => TopicName(slug).Contains(words, StringComparison.OrdinalIgnoreCase)));
    }
}

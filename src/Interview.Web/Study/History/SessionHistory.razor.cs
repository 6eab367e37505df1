using System.Collections.Immutable;
using Interview.Data.Sessions;
using Interview.Questions;
using Interview.Web.Shared.Charts;
using Interview.Web.Shared.Controls;
using Interview.Web.Shared.Visitors;
using Interview.Web.Study.Quizzes;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Study.History;

/// <summary>Asks the database for one page of a learner's runs.</summary>
public sealed partial class SessionHistory(QuizSessions sessions, QuestionBank bank, TimeProvider time)
{
    private const int MinRunsToFilter = 3;

    private HistoryFilter _filter = new();
    private IReadOnlyDictionary<string, string> _quizzes = ImmutableDictionary<string, string>.Empty;
    private IReadOnlyList<HistoryEntry> _runs = [];
    private int _total;
    private int _page;
    private Plot? _trend;

    [SupplyParameterFromQuery] private string? Page { get; set; }
    [SupplyParameterFromQuery] private string? Quiz { get; set; }
    [SupplyParameterFromQuery] private string? Mode { get; set; }
    [SupplyParameterFromQuery] private string? Sort { get; set; }
    [CascadingParameter] private HttpContext Context { get; set; } = null!;

    private bool IsFiltered => _filter.Quiz is not null || _filter.Mode is not null;

    private bool ShowsFilters => _total >= MinRunsToFilter || IsFiltered;

    private string? QuizTitle => _filter.Quiz is { } slug ? GetTitle(slug) : null;

    private IEnumerable<FilterOption> Quizzes => _quizzes
        .Select(quiz => new FilterOption(quiz.Key, GetTitle(quiz.Key)))
        .OrderBy(quiz => quiz.Text, StringComparer.Ordinal);

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        if (Context.User.GetVisitorId() is not { } user)
        {
            return;
        }

        _filter = HistoryQuery.Parse(Quiz, Mode, Sort);
        _page = Pager.ParsePage(Page);
        _quizzes = await sessions.ListQuizzesTaken(user);
        (_runs, _total) = await sessions.GetHistory(user, _filter, _page, Pager.Size);
        if (_runs.Count == 0 && _total > 0)
        {
            // The requested page is past the end, so show the last one.
            _page = Pager.CountPages(_total, Pager.Size);
            (_runs, _total) = await sessions.GetHistory(user, _filter, _page, Pager.Size);
        }

        // Scores are comparable only within one quiz, or among exams on one round.
        if (_filter.Quiz is { } quiz)
        {
            var runs = await CompleteRuns.List(sessions, bank, user, quiz, _filter.Mode);
            var comparable = runs.Where(run => CompleteRuns.AreComparable(run, runs[0])).ToList();
            _trend = RunHistoryText.BuildTrendPlot(comparable, time.GetUtcNow());
        }
    }

    /// <summary>Practice sessions share one slug, and so do exams, but each has its own title.</summary>
    private string GetTitle(string slug) => slug switch
    {
        PracticeSessions.Slug => "Chosen for you",
        ExamGenerator.Slug => ExamGenerator.Title,
        _ => _quizzes.GetValueOrDefault(slug, slug),
    };
}

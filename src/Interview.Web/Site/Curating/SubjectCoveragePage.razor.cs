using System.Collections.Immutable;
using Interview.Data.Sessions;
using Interview.Questions;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Site.Curating;

/// <summary>The curator's page that lists and filters a subject's questions.</summary>
public sealed partial class SubjectCoveragePage(
    QuestionBank bank, SeenQuestions seenQuestions, NavigationManager navigation)
{
    private CoverageQuery _query = null!;
    private SubjectCoverage? _subject;
    private ImmutableHashSet<string> _unaskedIds = [];
    private ImmutableArray<Question> _shown = [];

    /// <summary>The subject's slug.</summary>
    [Parameter]
    public string Slug { get; set; } = "";

    private IEnumerable<FilterOption> Views =>
    [
        CoverageQuery.CreateOption(CoverageView.Unproved, "Not proved", Count(CoverageView.Unproved)),
        CoverageQuery.CreateOption(CoverageView.Unasked, "Never asked", Count(CoverageView.Unasked)),
    ];

    private IEnumerable<Misconception> RareMisconceptions =>
        bank.Misconceptions.Where(misconception => misconception.Subject == Slug && misconception.QuestionCount == 1);

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        _query = CoverageQuery.Parse(navigation.GetQueryValue);
        _subject = Coverage.Of(bank).FirstOrDefault(subject => subject.Subject.Slug == Slug);
        if (_subject is not null)
        {
            var unseen = await seenQuestions.ListUnseen(_subject.Questions);
            _unaskedIds = [.. unseen.Select(question => question.Id)];
            _shown = [.. _subject.Questions.Where(IsShown)];
        }
    }

    private static string FormatCount(int count, string zeroText) => count > 0 ? $"{count}" : zeroText;

    private bool IsInView(CoverageView view, Question question) => _query.Matches(question) && view switch
    {
        CoverageView.Unproved => !Coverage.IsProved(question),
        CoverageView.Unasked => _unaskedIds.Contains(question.Id),
        _ => true,
    };

    private bool IsShown(Question question) => IsInView(_query.View, question);

    private int Count(CoverageView view) => _subject!.Questions.Count(question => IsInView(view, question));

    private int CountShown(TopicCoverage topic) => topic.Questions.Count(IsShown);

    private int CountAtLevel(TopicCoverage topic, int level) =>
        topic.Questions.Count(question => question.Level == level && IsShown(question));
}

using System.Collections.Immutable;
using Interview.Data.Learning;
using Interview.Playback.Formatting;
using Interview.Practice.Statistics;
using Interview.Questions;
using Interview.Web.Library.Questions;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Site.Curating;

/// <summary>The page that shows statistics for first attempts at a quiz.</summary>
public sealed partial class QuizStatisticsPage(QuestionBank bank, FirstRuns runs, NavigationManager navigation)
{
    private Interview.Questions.Quiz? _quiz;
    private TestStatistics _statistics = TestStatistics.Of([], []);
    private ImmutableArray<QuizItemAnalysis> _items = [];

    /// <summary>The quiz's slug.</summary>
    [Parameter]
    public string Slug { get; set; } = "";

    private bool IsReview => CoverageQuery.Parse(navigation.GetQueryValue).View == CoverageView.Review;

    private ImmutableArray<QuizItemAnalysis> ItemsToReview => [.. _items.Where(item => item.ReviewReason is not null)];

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        _quiz = bank.FindQuiz(Slug);
        if (_quiz is null)
        {
            return;
        }

        var scores = await runs.ListScores(Slug, [.. _quiz.Questions.Select(question => question.Id)]);
        var maxScores = _quiz.Questions.Select(_ => 1.0);
        _statistics = TestStatistics.Of([.. maxScores], scores);
        var flags = new ItemFlags(_quiz.Questions.Length);
        _items =
        [
            .. _quiz.Questions.Zip(_statistics.Items, (question, item) => new QuizItemAnalysis(question, item, flags)),
        ];
    }

    private static string Format(double? value) => value is { } known ? Numbers.Format(known, "0.#") : "–";

    /// <summary>A statistic from only a few people is noise.</summary>
    private double? HideIfSmallSample(double? value) =>
        _statistics.Count < ItemStatistics.MinForDiscrimination ? null : value;
}

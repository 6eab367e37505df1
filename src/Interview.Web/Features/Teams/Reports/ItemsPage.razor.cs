using Interview.Data.Teams.Items;
using Interview.Data.Teams.Reports;
using Interview.Practice.Statistics;
using Interview.Questions;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Features.Teams.Reports;

/// <summary>What the answers say about the questions of an assessment.</summary>
public sealed partial class ItemsPage
{
    private AssessmentStatistics? _statistics;
    private Dictionary<string, Question> _own = [];

    [Inject]
    private QuestionBank Bank { get; set; } = null!;

    [Inject]
    private TeamItems Items { get; set; } = null!;

    private string Summary => _statistics!.Items.Count(item => ItemConcern.Of(item) is not null) switch
    {
        _ when _statistics.Test.Count < ItemStatistics.LeastForDiscrimination =>
            $"It takes {ItemStatistics.LeastForDiscrimination} candidates to judge a question. So far, "
            + $"{_statistics.Test.Count} have finished.",
        0 => "Nothing stands out.",
        1 => "1 question needs a review. It comes first.",
        var count => $"{count} questions need a review. They come first.",
    };

    /// <inheritdoc/>
    protected override async Task ReadResults()
    {
        _statistics = await Reports.Statistics(User, Id, AssessmentId);
        _own = (await Items.Of(User, Id) ?? [])
            .Where(item => item.State == ItemState.Published)
            .ToDictionary(item => item.Question.Id, item => item.Question, StringComparer.Ordinal);
    }

    private Question? Today(string id) => Bank.Find(id) ?? _own.GetValueOrDefault(id);
}

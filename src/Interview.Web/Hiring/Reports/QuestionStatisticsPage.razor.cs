using System.Collections.Immutable;
using Interview.Data.Teams;
using Interview.Data.Teams.Items;
using Interview.Data.Teams.Leaks;
using Interview.Data.Teams.Reports;
using Interview.Data.Teams.Sets;
using Interview.Practice.Statistics;
using Interview.Questions;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Reports;

/// <summary>The page that shows item statistics for an assessment's questions.</summary>
public sealed partial class QuestionStatisticsPage
{
    private AssessmentStatistics? _statistics;
    private Dictionary<string, Question> _teamQuestions = [];
    private IReadOnlyDictionary<string, Exposure> _exposures = ImmutableDictionary<string, Exposure>.Empty;
    private SetDefinition _draft = SetDefinition.Empty;

    [SupplyParameterFromQuery]
    private string? View { get; set; }

    [SupplyParameterFromQuery(Name = "question")]
    private string? QuestionNumber { get; set; }

    [Inject]
    private QuestionBank Bank { get; set; } = null!;

    [Inject]
    private TeamItems Items { get; set; } = null!;

    [Inject]
    private Exposures Exposures { get; set; } = null!;

    [Inject]
    private QuestionSets Sets { get; set; } = null!;

    private bool IsEstimating => View == "estimates" && Role.Allows(TeamRight.Review);

    /// <inheritdoc/>
    protected override async Task LoadResults()
    {
        if (IsEstimating)
        {
            return;
        }

        _statistics = await Reports.GetStatistics(User, Id, AssessmentId);
        _exposures = await Exposures.GetForAssessment(User, Id, AssessmentId) ?? _exposures;
        _draft = (await Sets.Find(User, Id, Assessment!.Set))?.Draft ?? _draft;
        _teamQuestions = (await Items.ListForTeam(User, Id) ?? [])
            .Where(item => item.State == ItemState.Published)
            .ToDictionary(item => item.Question.Id, item => item.Question, StringComparer.Ordinal);
    }

    private bool IsCorrected(Question question) =>
        _statistics!.Items.Any(item => item.Correction is not null && item.Question.Id == question.Id);

    private string Summarize(AssessmentStatistics statistics)
    {
        if (statistics.Items.IsEmpty)
        {
            return "Results for each question appear here once a candidate finishes.";
        }

        return statistics.Items.Count(NeedsAttention) switch
        {
            0 when statistics.Test.Count < ItemStatistics.LeastForDiscrimination =>
                "If a question turns out to be flawed, open its details to re-score or exclude it.",
            0 => "Nothing stands out.",
            1 => "1 question needs a review. It comes first.",
            var count => $"{count} questions need a review. They come first.",
        };
    }

    private IEnumerable<ItemReport> ListConcernsFirst(AssessmentStatistics statistics) =>
        statistics.Items.OrderByDescending(NeedsAttention);

    private bool NeedsAttention(ItemReport item)
    {
        if (ItemConcern.Describe(item) is not null)
        {
            return true;
        }

        var isExcluded = item.Correction is { IsLeftOut: true };
        return !isExcluded && _exposures.GetValueOrDefault(item.Question.Id) is { NeedsSuccessor: true };
    }

    private Question? FindReplacement(Question question, Exposure exposure)
    {
        if (!exposure.NeedsSuccessor || !_draft.HasFixedQuestion(question))
        {
            return null;
        }

        var unused = _teamQuestions.Values.Concat(Bank.Questions).Concat(Bank.ListReserved(Team))
            .Where(other => !_draft.HasFixedQuestion(other));
        return ReplacementQuestions.Find(question, unused, _exposures);
    }

    private Question? FindCurrentVersion(string id) =>
        Bank.FindForTeam(Team, id) ?? _teamQuestions.GetValueOrDefault(id);
}

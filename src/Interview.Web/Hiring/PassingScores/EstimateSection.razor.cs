using Interview.Data.Hiring.PassingScores;
using Interview.Playback.Formatting;
using Interview.Web.Shared;
using Interview.Web.Shared.Forms;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.PassingScores;

public sealed partial class EstimateSection
{
    /// <summary>Where members estimate, relative to the assessment's URL.</summary>
    internal const string ViewPath = "/marking?view=estimates";

    private EstimateOverview? _estimates;

    /// <summary>The question's number, from 1. Defaults to the first without an estimate.</summary>
    [Parameter] public string? Question { get; set; }

    protected override async Task OnInitializedAsync() =>
        _estimates = await Estimates.GetSheet(User, TeamId, AssessmentId);

    /// <summary>The index of the first question without the user's estimate, or the number of questions.</summary>
    private static int FindNextIndex(EstimateOverview sheet) =>
        sheet.Slots.TakeWhile(slot => slot.Own is not null).Count();

    private static bool HasOwnEstimates(EstimateOverview sheet) => sheet.Slots.Any(slot => slot.Own is not null);

    private static string DescribeStatus(EstimateOverview sheet, bool isDone)
    {
        if (!sheet.Others.IsEmpty)
        {
            return DescribeDisputes(sheet);
        }

        if (!isDone)
        {
            return "No one sees your estimates until everyone is done, and you don't see theirs.";
        }

        if (sheet.Done < ScoreScale.MinJudges)
        {
            return $"You're done. {ScoreScale.MinJudges - sheet.Done} more must estimate.";
        }

        return "You're done. The others' estimates stay hidden until everyone who has started is done, too.";
    }

    private static string DescribeDisputes(EstimateOverview sheet)
    {
        var count = sheet.Slots.Count(slot => slot.IsDisputed);
        if (count == 0)
        {
            return "Everyone is done, and no two of you differ by 3 or more.";
        }

        return $"On {Numbers.Pluralize(count, "question")}, two of you differ by 3 or more. "
            + "Talk it over, and change your estimate if you're convinced.";
    }

    private int? GetRequestedIndex() => FormText.ParseInt(Question) - 1;

    private async Task<Result<NextPage>> Discard()
    {
        var result = await Estimates.Withdraw(User, TeamId, AssessmentId);
        return result.ThenShow(Address + ViewPath);
    }
}

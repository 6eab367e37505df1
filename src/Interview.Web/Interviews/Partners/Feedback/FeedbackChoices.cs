using Interview.Data.Partners;
using Interview.Mocks.Conversation;
using Interview.Mocks.Reports;
using Interview.Mocks.Rounds;
using Interview.Questions.Scripts;

namespace Interview.Web.Interviews.Partners.Feedback;

/// <summary>The options in an interviewer's feedback form, based on how they graded the rubric points.</summary>
internal sealed class FeedbackChoices
{
    private const int MinStrengths = 4;

    private static readonly string[] GeneralStrengths =
        ["Thinks out loud.", "Explains trade-offs clearly.", "Takes hints well.", "Keeps track of time."];

    private readonly Round _round;

    public FeedbackChoices(Round round)
    {
        var marks = MockGrades.Of(round.Session.Events);
        var heard =
            round.Script.Points.ToLookup(
                point => marks.GetGrade(MockRole.Interviewer, RuleFindings.GetPosition(point)) == true);
        _round = round;
        Strengths =
        [
            .. heard[true].Select(point => point.Text),
            .. GeneralStrengths.Take(Math.Max(2, MinStrengths - heard[true].Count())),
        ];

        // If no point was missed, suggest one that wasn't reached. A candidate who made them all can still go deeper.
        var missed =
            heard[false].Where(point => marks.GetGrade(MockRole.Interviewer, RuleFindings.GetPosition(point)) == false);
        IEnumerable<RubricPoint>[] choices = [missed, heard[false], heard[true]];
        Changes = [.. choices.FirstOrDefault(points => points.Any()) ?? []];
    }

    public IReadOnlyList<string> Strengths { get; }

    public IReadOnlyList<RubricPoint> Changes { get; }

    public static string DescribeRecommendation(HireCall hire, InterviewLevel level) => hire switch
    {
        HireCall.Yes => $"Yes, I'd hire you as a {LevelLabels.GetInlineLabel(level)} engineer.",
        HireCall.LeanYes => $"I'd lean toward hiring you as a {LevelLabels.GetInlineLabel(level)} engineer.",
        _ => $"I wouldn't hire you as a {LevelLabels.GetInlineLabel(level)} engineer yet.",
    };

    /// <summary>The feedback in a form, or null if it includes an option that isn't offered.</summary>
    public PartnerFeedback? Parse(HireCall? hire, string[] strengths, string? change, string words)
    {
        if (hire is not null
            && strengths.All(Strengths.Contains)
            && Changes.FirstOrDefault(point => $"{RuleFindings.GetPosition(point)}" == change) is { } point)
        {
            return new PartnerFeedback(
            hire.Value,
            [.. strengths],
            point.Text,
            point.Read ?? StageIds.GetQuestionId(_round.Mock, _round.Mock.Stages[point.Stage]),
            words);
        }

        return null;
    }
}

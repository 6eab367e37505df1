using Interview.Data.Partners;
using Interview.Mocks.Conversation;
using Interview.Mocks.Reports;
using Interview.Mocks.Sessions;
using Interview.Questions.Scripts;

namespace Interview.Web.Interviews.Partners.Feedback;

/// <summary>The options in an interviewer's feedback form, based on how they graded the rubric points.</summary>
internal sealed class FeedbackChoices
{
    private const int MinStrengths = 4;
    private const int MinGeneralStrengths = 2;

    private static readonly string[] GeneralStrengths =
        ["Thinks out loud.", "Explains trade-offs clearly.", "Takes hints well.", "Keeps track of time."];

    private readonly MockState _state;

    public FeedbackChoices(MockState state)
    {
        var marks = MockGrades.Of(state.Session.Events);
        var byGrade = state.Script.Points.ToLookup(
            point => marks.GetGrade(MockRole.Interviewer, MockPlace.Of(point)));
        var met = byGrade[true].ToList();
        var missed = byGrade[false].ToList();
        var ungraded = byGrade[null].ToList();
        var generalCount = Math.Max(MinGeneralStrengths, MinStrengths - met.Count);
        _state = state;
        Strengths = [.. met.Select(point => point.Text), .. GeneralStrengths.Take(generalCount)];

        // If no point was missed, suggest one that wasn't reached. A candidate who made them all can still go deeper.
        if (missed.Count > 0)
        {
            Changes = missed;
        }
        else
        {
            Changes = ungraded.Count > 0 ? ungraded : met;
        }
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
        if (hire is null || !strengths.All(Strengths.Contains))
        {
            return null;
        }

        var point = Changes.FirstOrDefault(offered => $"{MockPlace.Of(offered)}" == change);
        if (point is null)
        {
            return null;
        }

        var reading = point.Read ?? StageIds.GetQuestionId(_state.Mock, _state.Mock.Stages[point.Stage]);
        return new PartnerFeedback(hire.Value, [.. strengths], point.Text, reading, words);
    }
}

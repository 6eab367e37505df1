using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.People.Table;
using Interview.Data.Hiring.Reports;
using Interview.Playback.Formatting;
using Interview.Web.Hiring.Interviewing;
using Interview.Web.Hiring.PassingScores;
using Interview.Web.Hiring.Reports;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.People.Table;

/// <summary>The text in the candidates table.</summary>
internal static class StageText
{
    /// <summary>Returns the heading of a stage's part of its ranking.</summary>
    public static string GetGroup(HiringStage stage) => stage switch
    {
        InterviewStage { Interview.IsAboutTest: true } => "About their test",
        InterviewStage { QuestionsChangedAt: { } at } => $"Before the questions changed, {TimeText.FormatDateTime(at)}",
        InterviewStage => "Latest questions",
        _ => GetLabel(RankingGroups.Of(stage)),
    };

    public static string? DescribeQuestions(InterviewStage stage) => stage switch
    {
        { QuestionsChangedAt: not null } => "Got different questions",
        { HasEarlierWording: true } => "Questions edited since, so this may not compare",
        _ => null,
    };

    public static string GetLabel(RankingGroup group) => group switch
    {
        RankingGroup.Above => ScoreScaleText.GetLabel(ScoreGroup.Above),
        RankingGroup.Close => ScoreScaleText.GetLabel(ScoreGroup.Close),
        RankingGroup.Below => ScoreScaleText.GetLabel(ScoreGroup.Below),
        RankingGroup.Ungraded => ScoreScaleText.GetLabel(group: null),
        RankingGroup.Withdrew => "Withdrew",
        _ => "No score",
    };

    public static string DescribeState(HiringStage stage) => stage switch
    {
        { HasWithdrawn: true } => "Withdrew",
        { Decision: Decision.Advance } => "Advanced",
        { Decision: Decision.Decline } => "Declined",
        { State: StageState.ToDecide } => "To decide",
        TestStage { IsLeftToInterview: true } => "See the interview",
        TestStage { Result.IsForReader: true } => "Needs your grades",
        TestStage { Result.NeedsScorecard: true } => "Hidden until you submit your scorecard",
        TestStage { Result.ReopenedMinutes: not null } => "Reopened",
        TestStage { Result.ReviewsMissing: 0 } => "Being judged",
        TestStage { Result: { NeedsReview: false, ReviewsMissing: 1 } } => "Needs another grade",
        TestStage => "Needs grading",
        InterviewStage { Interview.IsFinished: true } => DecisionLabels.Hidden,
        _ => "",
    };

    public static string DescribeScore(RankedCandidate result) => result switch
    {
        { NeedsReview: true } => "so far",
        { Group: ScoreGroup.Above } => "· above passing",
        { Group: ScoreGroup.Close } => "· too close to call",
        { Group: ScoreGroup.Below } => "· below passing",
        _ => "",
    };

    public static string DescribeScore(LiveInterview interview) => interview switch
    {
        { Submitted: 0 } => LiveInterviewText.GetLabel(interview.Status),
        { IsFinished: false } or { HasHiddenScores: true } =>
            $"{interview.Submitted} of {Numbers.Pluralize(interview.Panel.Length, "scorecard")} in",
        { IsAboutTest: true, ScoredCount: > 0 } => LiveInterviewText.DescribeExplained(interview),
        { Share: { } share } => Numbers.FormatPercent(share),
        _ => $"{interview.ScoredCount} of {interview.QuestionCount} scored",
    };

    public static string DescribeDeadline(Candidate invitation) => invitation switch
    {
        { Status: InvitationStatus.Invited or InvitationStatus.Undelivered } =>
            $"Start by {TimeText.FormatDateTime(invitation.Deadline)}",
        { Status: InvitationStatus.Started, AttemptDeadline: { } end } => $"Ends {TimeText.FormatDateTime(end)}",
        _ => "",
    };
}

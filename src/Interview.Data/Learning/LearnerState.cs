using Interview.Data.Plans;
using Interview.Data.Preferences;

namespace Interview.Data.Learning;

/// <summary>What every page needs to know about a learner. Its flags let a page skip needless queries.</summary>
/// <param name="Plan">Their current or stopped plan, or null if they've never had one.</param>
public sealed record LearnerState(
    Guid User, LearnerSettings Settings, LearnerDays Days, FollowedPlan? Plan, LearnerRevision Revision)
{
    public bool HasAnswers => AnswerRevision is not null;

    public bool HasTakes { get; init; }

    /// <summary>Whether they were the candidate of a mock, whose drills count toward standings.</summary>
    public bool HasMocks { get; init; }

    public bool HasOwnQuestions { get; init; }

    /// <summary>Whether any session wasn't submitted. Its time may be up.</summary>
    public bool HasUnfinishedSession { get; init; }

    /// <summary>Whether they were ever matched with a partner.</summary>
    public bool HasMatches { get; init; }

    public bool IsTeamMember { get; init; }

    /// <summary>Whether they have any bookmarks, read marks, or notes.</summary>
    internal bool HasSavedItems { get; init; }

    /// <summary>The state of their old answers, or null if they've answered nothing.</summary>
    internal AnswerRevision? AnswerRevision { get; init; }
}

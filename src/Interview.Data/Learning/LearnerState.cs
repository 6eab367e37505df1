using Interview.Data.Bookmarks;
using Interview.Data.Plans;
using Interview.Data.Preferences;

namespace Interview.Data.Learning;

/// <summary>What every page needs to know about a learner. Its flags let a page skip needless queries.</summary>
/// <param name="Plan">Their current or stopped plan, or null if they've never had one.</param>
/// <param name="AnswerVersion">The version of their answers, or null if there are none.</param>
public sealed record LearnerState(
    Guid User, LearnerSettings Settings, LearnerDays Days, FollowedPlan? Plan, AnswerVersion? AnswerVersion)
{
    public bool HasOwnQuestions { get; init; }

    /// <summary>Whether any session wasn't submitted. Its time may be up.</summary>
    public bool HasUnfinishedSession { get; init; }

    /// <summary>Whether they were ever matched with a partner.</summary>
    public bool HasMatches { get; init; }

    public bool IsTeamMember { get; init; }

    /// <summary>The version of their bookmarks, read marks, and notes, or null if there are none.</summary>
    internal SavedItemsVersion? SavedItemsVersion { get; init; }
}

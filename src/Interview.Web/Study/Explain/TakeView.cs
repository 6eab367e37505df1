using Interview.Mocks.Explain;
using Interview.Practice.Coaching;
using Interview.Questions;
using Interview.Web.Library.Topics;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Explain;

/// <summary>What the screens of a take share.</summary>
/// <param name="Topic">Null if the bank has lost the take's topic.</param>
/// <param name="Day">Null for a visitor who has saved nothing.</param>
internal sealed record TakeView(Take Take, Topic? Topic, DailyPlan? Day)
{
    public string Title => Topic?.Title ?? Take.Topic;

    /// <summary>Whether the learner follows a plan, and today's list has this topic to explain.</summary>
    public bool IsInPlan => Day is { Plan: not null, IsPaused: false, Coached.IsEnded: false }
        && Day.List[Activity.Explain]?.Subjects.Contains(Take.Topic, StringComparer.Ordinal) == true;

    /// <summary>Where the learner leaves to.</summary>
    public string ExitUrl => IsInPlan || Topic is null ? "/" : ChapterSection.GetUrl(Topic);
}

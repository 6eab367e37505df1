using Interview.Practice.Coaching;
using Interview.Questions;

namespace Interview.Web.Study.Today;

/// <summary>An entry in a plan's log. <see cref="PlanEventFormat"/> has its stored form.</summary>
internal closed record PlanEvent(DateOnly Date);

internal sealed record DayTakenOff(DateOnly Date) : PlanEvent(Date);

internal sealed record InterviewScheduled(DateOnly Date) : PlanEvent(Date);

/// <summary>The interview on the date is over.</summary>
/// <param name="Verdict">How it went. Empty if the learner didn't say.</param>
internal sealed record InterviewDebriefed(DateOnly Date, string Verdict) : PlanEvent(Date);

/// <summary>The learner saved a question from that interview as one of their own.</summary>
internal sealed record InterviewQuestionSaved(DateOnly Date, string QuestionId) : PlanEvent(Date);

internal sealed record RoundChosen(DateOnly Date, RoundKind Round) : PlanEvent(Date);

/// <summary>The plan is paused since the date.</summary>
internal sealed record ReviewsPaused(DateOnly Date) : PlanEvent(Date);

/// <summary>One of the date's visits to a topic, as far as it has come. Each step replaces the entry.</summary>
/// <param name="Index">Its place among the date's visits.</param>
internal sealed record TopicVisited(DateOnly Date, int Index, Visit Visit) : PlanEvent(Date);

/// <summary>The learner began the date's list.</summary>
internal sealed record DayStarted(DateOnly Date) : PlanEvent(Date);

/// <summary>One of the date's items was started, in the session that has this URL.</summary>
internal sealed record DayItemStarted(DateOnly Date, string ItemKey, string SessionUrl) : PlanEvent(Date);

/// <summary>A <see cref="StudyAction"/>.</summary>
internal sealed record ActionTaken(DateOnly Date, StudyActionKind Kind, string Subject = "") : PlanEvent(Date);

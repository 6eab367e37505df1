using System.Collections.Immutable;
using Interview.Data.Bookmarks;
using Interview.Data.Explain;
using Interview.Data.Learning;
using Interview.Data.Mocks;
using Interview.Data.Partners;
using Interview.Data.Plans;
using Interview.Data.Preferences;
using Interview.Data.Questions;
using Interview.Mocks.Sessions;
using Interview.Mocks.Verdicts;
using Interview.Practice.Coaching;
using Interview.Questions;
using Interview.Web.Library.Questions;
using Interview.Web.Library.Speaking;
using Interview.Web.Shared.Controls;
using Interview.Web.Study.Explain;

namespace Interview.Web.Study.Today;

/// <summary>Loads a learner's history and has the coach plan their day.</summary>
internal sealed class DayReader(
    QuestionBank bank,
    BankSyllabus syllabus,
    SpokenQuestions spoken,
    CoachProjection projection,
    SavedSettings savedSettings,
    FollowedPlans plans,
    SavedItemStore savedItems,
    OwnQuestions ownQuestions,
    MockSummaries mocks,
    Takes takes,
    DecisionAnswers decisions,
    MatchFeedback feedback,
    TimeProvider time)
{
    /// <summary>The slug of a plan without a preset.</summary>
    public const string Slug = FollowedPlans.CoachSlug;

    /// <summary>What the coach would suggest to someone who has done nothing yet.</summary>
    public CoachedDay NewcomerDay => field ??= PlanForNewcomer();

    /// <summary>Loads a learner's day. Returns null for a visitor who has saved nothing.</summary>
    public async Task<DailyPlan?> Load(Guid? visitor, CancellationToken cancel = default)
    {
        if (visitor is not { } user)
        {
            return null;
        }

        return await LoadForUser(user, cancel);
    }

    private async Task<DailyPlan> LoadForUser(Guid user, CancellationToken cancel)
    {
        var plan = await plans.FindLatest(user, cancel) is { IsStopped: false } latest ? latest : null;
        var (settings, days) = await savedSettings.Load(user, cancel);
        var own = await ownQuestions.ListForUser(user, cancel);
        var timeZone = VisitorLocale.TimeZone ?? TimeZones.Find(settings.TimeZone ?? plan?.TimeZone);
        var emptySummary = new AnswerSummary(settings, days, timeZone ?? TimeZoneInfo.Utc);
        var (planLog, today) = (new PlanLog(plan), emptySummary.GetDay(time.GetUtcNow()));
        var sessions = await ListEndedMocks(user, cancel);
        var finished = await LoadFinishedMocks(user, sessions, emptySummary.GetDay, planLog.FindStart(today), cancel);
        var ownSyllabus = syllabus.WithOwnQuestions(own, bank.FindPreset(plan?.Plan), planLog.Round);
        var goal = ReadChoices(plan, planLog, settings).ToGoal(today) with { Schedule = emptySummary.Schedule };
        var pastTakes = await takes.ListForUser(user, cancel);
        var others = finished.Drills.Concat(decisions.List(pastTakes)).OrderBy(answer => answer.At).ToList();
        var (answers, history, scores) =
            await projection.Read(user, emptySummary, new StudyProgress(ownSyllabus, goal), own, others, cancel);
        var activities = ListActivities(planLog, finished.Timed, sessions, emptySummary.GetDay);
        var marks = finished.Redos.Concat(await ListReadMarks(user, emptySummary.GetDay, cancel));
        history = history with
        {
            Deeds = [.. history.Deeds, .. activities, .. marks],
            Gaps = [.. ListGaps(planLog, finished.Timed, own), .. finished.Advice.Select(advice => advice.Gap)],
            Visits = planLog.ListVisits(today),
            StartedAt = planLog.FindStart(today),
        };
        return new DailyPlan
        {
            User = user,
            Learner = new Learner(settings, answers),
            Plan = plan,
            Log = planLog,
            Own = own,
            Takes = pastTakes,
            AnswerScores = scores,
            Timed = finished.Timed,
            Advice = finished.Advice,
            Syllabus = ownSyllabus,
            Goal = goal,
            History = history,
            Coached = new CoachedDay(ownSyllabus, goal, history, today),
        };
    }

    private CoachedDay PlanForNewcomer()
    {
        var today = TimeText.ToStudyDay(time.GetUtcNow());
        var goal = new PlanChoices(DifficultyLevels.GetTarget(null)).ToGoal(today);
        return new CoachedDay(syllabus.WithOwnQuestions([]), goal, new StudyHistory([], [], []), today);
    }

    private async Task<ImmutableArray<MockSummary>> ListEndedMocks(Guid user, CancellationToken cancel)
    {
        var summaries = await mocks.ListForUser(user, cancel);
        return summaries.RemoveAll(summary => !summary.IsEnded);
    }

    /// <summary>Lists the steps and scenarios that the learner has finished, with or without a plan.</summary>
    private async Task<IEnumerable<StudyAction>> ListReadMarks(
        Guid user, Func<DateTimeOffset, DateOnly> dayOf, CancellationToken cancel)
    {
        var marks = await savedItems.GetReadTimes(user, cancel);
        return marks.SelectMany(mark => StepMarks.ListActions(mark.Key, dayOf(mark.Value)));
    }

    private PlanChoices ReadChoices(FollowedPlan? plan, PlanLog planLog, LearnerSettings settings) =>
        new(DifficultyLevels.GetTarget(settings.Level))
        {
            Dates = plan?.Dates,
            Interview = settings.InterviewOn,
            OtherInterviews = [.. planLog.ListDates<InterviewScheduled>()],
            DaysOff = [.. planLog.ListDates<DayTakenOff>()],
            Minutes = plan?.Minutes,
            PresetMinutes = bank.FindPreset(plan?.Plan)?.GetMinutes(),
            IsDesignRound = planLog.Round == RoundKind.Design,
        };

    private static IEnumerable<StudyAction> ListActivities(
        PlanLog planLog,
        ImmutableArray<TimedDesign> timed,
        ImmutableArray<MockSummary> sessions,
        Func<DateTimeOffset, DateOnly> dayOf) =>
    [
        .. planLog.ListActivities(),
        .. timed.Where(design => design.Mock.IsDesign)
            .Select(design => new StudyAction(design.Day, StudyActionKind.Timed, design.Mock.Slug)),
        .. sessions.Where(summary => summary.Role == MockRole.Interviewer)
            .Select(summary => new StudyAction(dayOf(summary.CreatedAt), StudyActionKind.ReadDesign, summary.Mock)),
    ];

    private static IEnumerable<StudyGap> ListGaps(
        PlanLog planLog, ImmutableArray<TimedDesign> timed, ImmutableArray<Question> own) =>
    [
        .. timed.SelectMany(
            design => design.Weakest,
            (design, weak) => new StudyGap(design.Day, GapKind.Stage, weak.Question) { FoundAt = design.GradedAt }),
        .. planLog.ListEvents<InterviewQuestionSaved>()
            .Where(entry => own.Any(question => question.Id == entry.QuestionId))
            .Select(entry => new StudyGap(entry.Date, GapKind.Asked, entry.QuestionId)),
    ];

    private async Task<FinishedMocks> LoadFinishedMocks(
        Guid user,
        ImmutableArray<MockSummary> sessions,
        Func<DateTimeOffset, DateOnly> dayOf,
        DateTimeOffset? listStartedAt,
        CancellationToken cancel)
    {
        var asCandidate = sessions.RemoveAll(summary => summary.Role != MockRole.Candidate);
        if (asCandidate.IsEmpty)
        {
            return new FinishedMocks([], []);
        }

        var received = await feedback.ListReceived(user, cancel);
        var grades = await mocks.ListGrades(user, cancel);
        var oldestFirst = asCandidate.Reverse().ToList();
        var timed = oldestFirst
            .Join(
                bank.Mocks,
                summary => summary.Mock,
                mock => mock.Slug,
                (summary, mock) =>
                    TimedDesign.Of(summary, bank.FindMock(summary) ?? mock, grades[summary.Id], dayOf, listStartedAt),
                StringComparer.Ordinal)
            .OfType<TimedDesign>();
        var reviews = oldestFirst.ConvertAll(summary => (Session: summary, Log: new ReviewLog(grades[summary.Id])));
        var fromReports = reviews
            .SelectMany(review => MockAdvice.ListForMock(review.Log, bank.FindMock(review.Session)?.Title, dayOf));
        var fromPartners = received
            .Select(entry => MockAdvice.Of(dayOf(entry.At), entry.Feedback, IsStage(entry.Feedback.Subject)));
        var advice = fromReports.Concat(fromPartners).Where(entry =>
            entry.Gap.Kind == GapKind.Redo || IsStage(entry.Step.Subject) || HasGuide(entry.Step.Subject));
        var drills = reviews.SelectMany(review => FinishedMocks.ListDrills(review.Log, dayOf));
        var redos = reviews.Where(review => review.Log.RedoneAt is not null).Select(review =>
            new StudyAction(dayOf(review.Log.RedoneAt!.Value), StudyActionKind.Said, $"{review.Session.Id}"));
        return new FinishedMocks([.. timed], [.. advice])
        {
            Drills = [.. drills.Where(drill => HasGuide(drill.Topic!)).OrderBy(drill => drill.At)],
            Redos = [.. redos],
        };

        bool IsStage(string subject) => spoken.FindStage(subject) is not null;

        bool HasGuide(string subject) => bank.Guides.Any(guide => guide.Topic == subject);
    }
}

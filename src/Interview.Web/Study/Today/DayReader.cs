using System.Collections.Immutable;
using Interview.Data.Bookmarks;
using Interview.Data.Learning;
using Interview.Data.Mocks;
using Interview.Data.Partners;
using Interview.Data.Plans;
using Interview.Data.Preferences;
using Interview.Data.Questions;
using Interview.Mocks.Rounds;
using Interview.Mocks.Verdicts;
using Interview.Practice.Coaching;
using Interview.Practice.Planning;
using Interview.Questions;
using Interview.Web.Library.Questions;
using Interview.Web.Library.Search;
using Interview.Web.Library.Speaking;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Study.Today;

/// <summary>Loads a learner's history and has the coach plan their day.</summary>
internal sealed class DayReader(
    QuestionBank bank,
    BankSyllabus syllabus,
    SpokenQuestions spoken,
    CoachProjection projection,
    SavedSettings savedSettings,
    FollowedPlans plans,
    SavedItemStore kept,
    OwnQuestions ownQuestions,
    MockSummaries mocks,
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

        var plan = await plans.FindLatest(user, cancel) is { IsStopped: false } active ? active : null;
        var (settings, days) = await savedSettings.Load(user, cancel);
        var own = await ownQuestions.ListForUser(user, cancel);
        var timeZone = VisitorLocale.TimeZone ?? TimeZones.Find(settings.TimeZone ?? plan?.TimeZone);
        var empty = new AnswerSummary(settings, days, timeZone ?? TimeZoneInfo.Utc);
        var ticks = new PlanLog(plan);
        var today = empty.GetDay(time.GetUtcNow());
        var rounds = await ListEndedMocks(user, cancel);
        var (timed, advice) = await LoadFinishedRounds(user, rounds, empty.GetDay, cancel);
        var all = syllabus.WithOwnQuestions(own, bank.FindPreset(plan?.Plan), ticks.Round);
        var goal = BuildGoal(plan, ticks, settings, today) with { Schedule = empty.Schedule };
        var (answers, history) =
            await projection.Read(user, empty, new StudyProgress(all, goal), ticks.MadeAt, own, cancel);
        var marks = await ListMarks(user, empty.GetDay, cancel);
        history = history with
        {
            Deeds = [.. history.Deeds, .. ListActivities(ticks, timed, rounds, empty.GetDay), .. marks],
            Gaps = [.. ListGaps(ticks, timed, own), .. advice.Select(mockAdvice => mockAdvice.Gap)],
            LessTime = ticks.FindReducedTime(today),
        };
        return new DailyPlan
        {
            User = user,
            Learner = new Learner(settings, answers),
            Plan = plan,
            Log = ticks,
            Own = own,
            Mocks = rounds,
            Timed = timed,
            Advice = advice,
            Syllabus = all,
            Goal = goal,
            History = history,
            Coached = Coach.Plan(all, goal, history, today),
        };
    }

    private CoachedDay PlanForNewcomer()
    {
        var today = TimeText.ToStudyDay(time.GetUtcNow());
        var goal = new Goal(today, [], DifficultyLevels.GetTarget(null), Goal.ShortDay);
        return Coach.Plan(syllabus.WithOwnQuestions([]), goal, new StudyHistory([], [], []), today);
    }

    /// <summary>A hiring team's interviews aren't practice, so they're left out.</summary>
    private async Task<ImmutableArray<MockSummary>> ListEndedMocks(Guid user, CancellationToken cancel) =>
        (await mocks.ListForUser(user, cancel)).RemoveAll(summary => !summary.IsEnded || summary.IsAssessed);

    private async Task<IEnumerable<StudyAction>> ListMarks(
        Guid user, Func<DateTimeOffset, DateOnly> dayOf, CancellationToken cancel) =>
        from mark in await kept.GetReadTimes(user, cancel)
        let isGuide = mark.Key.StartsWith(SearchEntry.GuidePrefix, StringComparison.Ordinal)
        where isGuide || mark.Key.StartsWith(SearchEntry.ScenarioPrefix, StringComparison.Ordinal)
        select new StudyAction(
            dayOf(mark.Value), isGuide ? StudyActionKind.Read : StudyActionKind.Ran, mark.Key.Split('/', 2)[1]);

    private Goal BuildGoal(FollowedPlan? plan, PlanLog ticks, LearnerSettings settings, DateOnly today)
    {
        var first = plan?.Dates.First ?? today;
        ImmutableArray<DateOnly> interviews =
            plan is not null && settings.InterviewOn is { } named && named >= first
                ? [named, .. ticks.ListDates(PlanLog.Interview)]
                : [];
        var preset = bank.FindPreset(plan?.Plan);
        var hasFullDays = interviews.IsEmpty ? preset is not null : interviews.Any(date => date >= today);
        var minutes = hasFullDays ? plan?.Minutes ?? preset?.GetMinutes() ?? Goal.UsualDay : Goal.ShortDay;
        var off = ticks.ListDates(PlanLog.DayOff).ToHashSet();
        var week = plan?.Dates.Week ?? Weekdays.All;

        // Up to data format 3, a preset could be scheduled to start later. It starts now.
        return new Goal(
            first < today ? first : today, interviews, DifficultyLevels.GetTarget(settings.Level), minutes)
        {
            IsDesignRound = ticks.Round == RoundKind.Design,
            IsOff = date => off.Contains(date) || !week.HasFlag((Weekdays)(1 << (((int)date.DayOfWeek + 6) % 7))),
        };
    }

    private IEnumerable<StudyAction> ListActivities(
        PlanLog ticks,
        ImmutableArray<TimedDesign> timed,
        ImmutableArray<MockSummary> rounds,
        Func<DateTimeOffset, DateOnly> dayOf) =>
    [
        .. ticks.ListActivities(),
        .. ticks.ListLegacyActivities(bank, dayOf),
        .. timed.Select(design => new StudyAction(design.Day, StudyActionKind.Timed, design.Mock.Slug)),
        .. rounds.Where(summary => summary.Role == MockRole.Interviewer)
            .Select(summary => new StudyAction(dayOf(summary.CreatedAt), StudyActionKind.ReadDesign, summary.Mock)),
    ];

    private static IEnumerable<Gap> ListGaps(
        PlanLog ticks, ImmutableArray<TimedDesign> timed, ImmutableArray<Question> own) =>
    [
        .. timed.SelectMany(
            design => design.Weakest, (design, weak) => new Gap(design.Day, GapKind.Stage, weak.Question)),
        .. ticks[PlanLog.QuestionAsked]
            .Where(tick => own.Any(question => question.Id == tick.Words[0]))
            .Select(tick => new Gap(tick.Date, GapKind.Asked, tick.Words[0])),
    ];

    private async Task<(ImmutableArray<TimedDesign>, ImmutableArray<MockAdvice>)> LoadFinishedRounds(
        Guid user, ImmutableArray<MockSummary> rounds, Func<DateTimeOffset, DateOnly> dayOf, CancellationToken cancel)
    {
        var asCandidate = rounds.RemoveAll(summary => summary.Role != MockRole.Candidate);
        var received = asCandidate.IsEmpty ? [] : await feedback.ListReceived(user, cancel);
        var marks = asCandidate.IsEmpty ? null : await mocks.ListGrades(user, cancel);
        var advice = asCandidate.Reverse()
            .SelectMany(summary => MockAdvice.ListForRound(new ReviewLog(marks![summary.Id]), dayOf))
            .Concat(received.Select(entry =>
                MockAdvice.Of(
                    dayOf(entry.At), entry.Feedback, isStage: spoken.FindStage(entry.Feedback.Subject) is not null)))
            .Where(mockAdvice => spoken.FindStage(mockAdvice.Step.Subject) is not null
                || bank.Guides.Any(guide => guide.Topic == mockAdvice.Step.Subject));
        ImmutableArray<TimedDesign> timed =
        [
            .. asCandidate.Reverse()
                .Join(
                    bank.Mocks.Where(mock => mock.IsDesign),
                    summary => summary.Mock,
                    mock => mock.Slug,
                    (summary, mock) => TimedDesign.Of(bank.FindMock(summary) ?? mock, marks![summary.Id], dayOf),
                    StringComparer.Ordinal)
                .OfType<TimedDesign>(),
        ];
        return (timed, [.. advice]);
    }
}

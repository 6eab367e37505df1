using Interview.Data.Mocks;
using Interview.Data.Sessions;
using Interview.Practice.Choosing;
using Interview.Practice.Coaching;
using Interview.Questions;
using Interview.Web.Interviews.Room;
using Interview.Web.Interviews.Solo;
using Interview.Web.Study.Practice;

namespace Interview.Web.Study.Today;

/// <summary>Navigates a day's list: opens its items, and records what "Next" completes.</summary>
internal sealed class DayNavigator(
    DayItemUrls urls,
    PlanLogWriter planLog,
    QuestionPicker picker,
    QuizSessions sessions,
    MockSessions mocks,
    QuestionBank bank)
{
    private const string HomeUrl = "/";

    /// <summary>A timed design with fewer minutes, including its comparison, uses the short format.</summary>
    private const int FullTimedDesignMinutes = 60;

    private const int ShortMockMinutes = 25;
    private const int FullMockMinutes = 45;

    /// <summary>Returns the URL for continuing an item, and starts a session if it needs one.</summary>
    public async Task<string> Open(DailyPlan day, DayItem? item)
    {
        if (item is null)
        {
            return HomeUrl;
        }

        if (urls.FindNextUrl(day, item) is { } page)
        {
            // Even an empty write starts the plan if the learner has none yet.
            await planLog.Write(day, []);
            return page;
        }

        return await OpenSession(day, item);
    }

    /// <summary>Returns where "Next" leads from an item's page: its next part, or else the next item.</summary>
    public async Task<string> Advance(DailyPlan day, DayItem item, string? page)
    {
        if (item.ToRead.FirstOrDefault(topic => urls.FindGuideUrl(topic) == page) is { } read)
        {
            await planLog.RecordActivity(day, StudyActionKind.Read, read);
        }
        else if (item.Activity is Activity.Run or Activity.Lookup or Activity.ReadDesign or Activity.DayPage)
        {
            await planLog.RecordActivity(
                day, CompletionChecker.GetActionKind(item.Activity), item.Subjects.FirstOrDefault() ?? "");
        }

        var nextStepUrl = DayStep.FindNext(urls.ListSteps(day, item), page)?.Url;
        if (nextStepUrl is not null)
        {
            return nextStepUrl;
        }

        // A review's mistakes are followed by a session with its other questions.
        if (!item.SessionQuestions.IsEmpty && urls.ListSteps(day, item).Any(step => step.Url == page))
        {
            return await OpenSession(day, item);
        }

        var later = day.List.Items.SkipWhile(other => other.Key != item.Key).Skip(1);
        return await Open(day, later.FirstOrDefault(CanBeOpened));
    }

    /// <summary>Starts a session with the given questions. Returns null if there are none.</summary>
    public async Task<string?> StartSession(
        DailyPlan day, string title, IEnumerable<string> questions, Wish wish = Wish.Best, bool skipsRetries = false)
    {
        var options = new PracticeOptions(wish, PracticeOptions.MaxQuestions, [], [])
        {
            Questions = [.. questions],
            Title = title,
            SkipsRetries = skipsRetries,
        };
        if (options.Questions.IsEmpty)
        {
            return null;
        }

        var started = await picker.Start(day.User, options, day.Learner.Settings.AsksCertainty);
        return started is { } session ? GetSessionUrl(session) : null;
    }

    public static bool CanBeOpened(DayItem item) => item is { IsDone: false, Moves: false };

    private static string GetSessionUrl(Guid session) => $"/quiz/{PracticeSessions.Slug}/{session}";

    /// <summary>Reads the ID of the session in which an item was last started. It's empty if there's none.</summary>
    private static Guid FindStartedSessionId(DailyPlan day, DayItem item)
    {
        var url = day.Log.FindSessionUrl(day.Date, item);
        return url is null ? Guid.Empty : Guid.Parse(url.Split('/')[^1]);
    }

    private static bool CanResume(Session running, DayItem item)
    {
        var planned = running.Wishes!.Questions;
        var notYetAsked = planned.Except(running.Items.Select(asked => asked.Question.Id), StringComparer.Ordinal);
        return planned.Any(item.ToAnswer.Contains) && notYetAsked.All(item.ToAnswer.Contains);
    }

    private async Task<string> OpenSession(DailyPlan day, DayItem item)
    {
        var isMock = item.Activity == Activity.TimedDesign;
        var previousId = FindStartedSessionId(day, item);
        var address = isMock
            ? await ResumeOrStartMock(day, item, previousId)
            : await ResumeOrStartSession(day, item, previousId);
        if (address is null)
        {
            return HomeUrl;
        }

        var entryPrefix = PlanLog.FormatEntry(PlanLog.ItemStarted, day.Date, item.Key);
        await planLog.Write(day, [$"{entryPrefix} {address}"], entry => PlanLog.HasPrefix(entry, entryPrefix));
        if (isMock && await mocks.Find(day.User, previousId) is { IsEnded: true })
        {
            return $"{address}/report";
        }

        return address;
    }

    /// <summary>
    /// Resumes a running session, unless it would ask questions that have since moved to another day.
    /// </summary>
    private async Task<string?> ResumeOrStartSession(DailyPlan day, DayItem item, Guid previousId)
    {
        var previous = await sessions.Find(day.User, previousId);
        if (previous is { FinishedAt: null } && CanResume(previous, item))
        {
            return GetSessionUrl(previousId);
        }

        return await StartSession(day, "Review", item.SessionQuestions, skipsRetries: true);
    }

    private async Task<string?> ResumeOrStartMock(DailyPlan day, DayItem item, Guid previousId)
    {
        if (await mocks.Find(day.User, previousId) is not null)
        {
            return RoomEndpoints.GetUrl(previousId);
        }

        var minutes = item.Minutes < FullTimedDesignMinutes ? ShortMockMinutes : FullMockMinutes;
        var id = await mocks.StartSolo(bank, day.User, item.Subjects[0], day.Level, minutes);
        return RoomEndpoints.GetUrl(id);
    }
}

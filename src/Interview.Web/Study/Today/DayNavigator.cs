using Interview.Data.Mocks;
using Interview.Data.Sessions;
using Interview.Mocks.Conversation;
using Interview.Mocks.Solo;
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
    MockSessions mocks,
    QuestionBank bank)
{
    private const string HomeUrl = "/";

    /// <summary>A timed design with fewer minutes, including its comparison, uses the short format.</summary>
    private const int FullTimedDesignMinutes = 60;

    private const int ShortMockMinutes = 25;
    private const int FullMockMinutes = 45;

    /// <summary>Returns the URL for continuing an item, and starts a mock if it needs one.</summary>
    public async Task<string> Open(DailyPlan day, DayItem? item)
    {
        if (item is null)
        {
            return HomeUrl;
        }

        await planLog.StartDay(day);
        if (urls.FindNextUrl(day, item) is { } page)
        {
            return page;
        }

        if (item.Gap is { Kind: GapKind.Redo } gap)
        {
            var id = Guid.Parse(gap.Subject);
            await mocks.Add(day.User, id, session =>
                SoloMock.Of(MockState.Of(bank, session))?.StartRedo(isFromToday: true) ?? []);
            return RoomEndpoints.GetUrl(id);
        }

        return item.Activity == Activity.TimedDesign ? await OpenMock(day, item) : HomeUrl;
    }

    /// <summary>Returns where "Next" leads from an item's page: its next part, or else the next item.</summary>
    /// <param name="change">With <c>missed</c>, the page's line was missed. With <c>later</c>, it stays undone.</param>
    public async Task<string> Advance(DailyPlan day, DayItem item, string? page, string? change)
    {
        await planLog.StartDay(day);
        var steps = urls.ListSteps(day, item).SkipWhile(step => step.Path != page).ToList();
        var current = change == "later" ? null : steps.FirstOrDefault();
        if (current is { IsDone: false } && LessonStep.FindAction(current.Kind, change == "missed") is { } action)
        {
            await planLog.RecordActivity(day, action, current.Topic);
        }
        else if (item.Activity is Activity.Lookup or Activity.ReadDesign or Activity.DayPage)
        {
            await planLog.RecordActivity(
                day, CompletionChecker.GetActionKind(item.Activity), item.Subjects.FirstOrDefault() ?? "");
        }

        if (steps.Skip(1).FirstOrDefault(step => !step.IsDone) is { } next)
        {
            return next.Url;
        }

        var later = day.List.Items.SkipWhile(other => other.Key != item.Key).Skip(1);
        return await Open(day, later.FirstOrDefault(CanBeOpened));
    }

    /// <summary>Starts a session with the given questions. Returns null if there are none.</summary>
    public async Task<string?> StartSession(DailyPlan day, string title, IEnumerable<string> questions, Wish wish)
    {
        var options = new PracticeOptions(wish, PracticeOptions.MaxQuestions, [], [])
        {
            Questions = [.. questions],
            Title = title,
        };
        if (options.Questions.IsEmpty)
        {
            return null;
        }

        var started = await picker.Start(day.User, options, day.Learner.Settings.AsksConfidence);
        return started is null ? null : $"/quiz/{PracticeSessions.Slug}/{started}";
    }

    public static bool CanBeOpened(DayItem item) => item is { IsDone: false, Moves: false };

    /// <summary>Reads the ID of the session in which an item was last started. It's empty if there's none.</summary>
    private static Guid FindStartedSessionId(DailyPlan day, DayItem item)
    {
        var url = day.Log.FindSessionUrl(day.Date, item);
        return url is null ? Guid.Empty : Guid.Parse(url.Split('/')[^1]);
    }

    private async Task<string> OpenMock(DailyPlan day, DayItem item)
    {
        var previousId = FindStartedSessionId(day, item);
        var address = await ResumeOrStartMock(day, item, previousId);
        await planLog.Write(
            day,
            [new DayItemStarted(day.Date, item.Key, address)],
            entry => entry is DayItemStarted started && started.ItemKey == item.Key);
        return await mocks.Find(day.User, previousId) is { IsEnded: true } ? $"{address}/report" : address;
    }

    private async Task<string> ResumeOrStartMock(DailyPlan day, DayItem item, Guid previousId)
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

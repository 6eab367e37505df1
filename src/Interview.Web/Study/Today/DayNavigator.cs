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
    VisitNavigator visits,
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
        if (item.Activity == Activity.Topics)
        {
            return await visits.Open(day) ?? HomeUrl;
        }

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

    /// <summary>Opens the item with a key, or else the first one that's left.</summary>
    public Task<string> Open(DailyPlan day, string? key) =>
        Open(day, day.List.Left.FirstOrDefault(item => item.Key == key) ?? day.NextItem);

    /// <summary>Goes on after the day's end: with what's left of its list, or else with ten more minutes.</summary>
    public async Task<string> KeepGoing(DailyPlan day)
    {
        await planLog.SetEnded(day, isEnded: false);
        return day.List.Left.Any() ? HomeUrl : await visits.Open(day) ?? "/practice";
    }

    /// <summary>Records what "Next" completes on a page, and returns where it leads.</summary>
    /// <param name="teachesFirst">Whether the learner wants the lesson instead of the page's situation.</param>
    public async Task<string> Advance(DailyPlan day, PathString page, bool teachesFirst)
    {
        if (day.Coached.Visits.Open is { } visit && DayItemUrls.GetPath(visit) == page.Value)
        {
            return await visits.Advance(day, teachesFirst);
        }

        var item = day.List.Items
            .Where(other => urls.ListUrlPrefixes(day, other)
                .Any(prefix => page.StartsWithSegments(prefix, StringComparison.Ordinal)))
            .MinBy(other => other.IsDone);
        if (item is null)
        {
            // The page was left in another tab, or by an earlier press of this button.
            return visits.FindUrl(day) ?? HomeUrl;
        }

        if (item is { Activity: Activity.Lookup or Activity.ReadDesign or Activity.DayPage } or { Gap.IsRead: true })
        {
            await planLog.RecordActivity(day, item.Action!.Value, item.Subjects.FirstOrDefault() ?? "");
        }

        var later = day.List.Items.SkipWhile(other => other.Key != item.Key).Skip(1);
        return await Open(day, later.FirstOrDefault(other => !other.IsDone));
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

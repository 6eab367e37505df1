using System.Globalization;
using Interview.Mocks.Sessions;
using Interview.Playback.Drawing;
using Interview.Questions.Mocks;

namespace Interview.Mocks.Conversation;

/// <summary>Announces the time. Each reminder is given once, and the candidate moves on when ready.</summary>
internal static class TimeReminders
{
    private const string BehindScheduleSubject = "late";

    /// <summary>Before this share of the session has passed, the interviewer still calls it halfway.</summary>
    private const double MaxHalfwayShare = 0.6;

    private static readonly string[] NumberWords =
        ["zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve"];

    /// <summary>Nothing new starts in these final minutes.</summary>
    public static TimeSpan WrapUpDuration { get; } = TimeSpan.FromMinutes(5);

    public static TimeSpan GetRemainingTime(MockState state, TimeSpan now) =>
        TimeSpan.FromMinutes(state.Session.Minutes) - now;

    /// <summary>When a stage should be over, by the session's clock.</summary>
    public static TimeSpan GetStageEnd(MockState state, int stage)
    {
        var end = TimeSpan.Zero;
        foreach (var mockStage in state.Mock.Stages.Take(stage + 1))
        {
            end += StageDurations.GetPlanned(state.Mock, state.Session, mockStage);
        }

        return end;
    }

    /// <summary>The reminder that's due, or null.</summary>
    public static RemarkMade? FindDue(MockState state, TimeSpan now)
    {
        var left = GetRemainingTime(state, now);
        if (left <= WrapUpDuration)
        {
            var about = state.Mock.IsDesign ? "this design" : "your answer";
            return SayOnce(
                state, new Cue(CueKind.Worry), $"{FormatMinutes(left)} left. What worries you most about {about}?");
        }

        // A candidate who enters a stage late still gets half of its time.
        var stage = state.Mock.Stages[state.Stage];
        var spent = now - state.GetLines(CueKind.Open, CueKind.Stage).Last().At;
        if (now < GetStageEnd(state, state.Stage)
            || spent < StageDurations.GetPlanned(state.Mock, state.Session, stage) / 2)
        {
            return null;
        }

        var isBehind =
            state.Stage < state.DesignStage && now >= GetStageEnd(state, state.DesignStage) && spent > WrapUpDuration;
        if (isBehind)
        {
            var missing = state.Mock.IsDesign ? "design" : "answer";
            return SayOnce(
                state,
                new Cue(CueKind.Time, BehindScheduleSubject),
                $"We have {FormatMinutes(left)} left, and no {missing} yet. Let's move on.");
        }

        return SayOnce(state, new Cue(CueKind.Time, state.Stage), FormatReminder(state, stage.Name, now));
    }

    private static string? FormatReminder(MockState state, string stage, TimeSpan now) => stage switch
    {
        MockPlan.Clarify when state.Mock.IsDesign => $"We're at {FormatMinutes(now)}. Let's put some numbers on it.",
        MockPlan.Clarify => $"We're at {FormatMinutes(now)}. Let's hear your answer.",
        MockPlan.Sizing => $"{FormatMinutes(now)}. I'd like to see a drawing now.",
        MockPlan.HighLevelDesign or MockPlan.Answer when now.TotalMinutes / state.Session.Minutes < MaxHalfwayShare =>
            "We're halfway. Let's go deeper on one part.",
        MockPlan.HighLevelDesign or MockPlan.Answer => $"We're at {FormatMinutes(now)}. Let's go deeper on one part.",
        MockPlan.DeepDive or MockPlan.FollowUps when !state.GetLines(CueKind.Curveball).Any() =>
            $"{FormatMinutes(GetRemainingTime(state, now))} left. After this one, I'll break something.",
        _ => null,
    };

    private static RemarkMade? SayOnce(MockState state, Cue cue, string? words) =>
        words is null || state.HasCue(cue) ? null : new RemarkMade(cue, Prose.Capitalize(words));

    private static string FormatMinutes(TimeSpan time)
    {
        var minutes = (int)Math.Round(time.TotalMinutes);
        if (minutes <= 1)
        {
            return "one minute";
        }

        var number = NumberWords.ElementAtOrDefault(minutes) ?? minutes.ToString(CultureInfo.InvariantCulture);
        return $"{number} minutes";
    }
}

using System.Globalization;
using Interview.Mocks.Rounds;
using Interview.Playback.Drawing;
using Interview.Questions.Mocks;

namespace Interview.Mocks.Conversation;

/// <summary>Announces the time. Each reminder is given once, and the candidate moves on when ready.</summary>
internal static class TimeReminders
{
    private const string BehindScheduleSubject = "late";

    /// <summary>Before this share of the round has passed, the interviewer still calls it halfway.</summary>
    private const double MaxHalfwayShare = 0.6;

    private static readonly string[] NumberWords =
        ["zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve"];

    /// <summary>Nothing new starts in these final minutes.</summary>
    public static TimeSpan WrapUpDuration { get; } = TimeSpan.FromMinutes(5);

    public static TimeSpan GetRemainingTime(Round round, TimeSpan now) =>
        TimeSpan.FromMinutes(round.Session.Minutes) - now;

    /// <summary>When a stage should be over, by the round's clock.</summary>
    public static TimeSpan GetStageEnd(Round round, int stage)
    {
        var end = TimeSpan.Zero;
        foreach (var mockStage in round.Mock.Stages.Take(stage + 1))
        {
            end += StageDurations.GetPlanned(round.Mock, round.Session, mockStage);
        }

        return end;
    }

    /// <summary>The reminder that's due, or null.</summary>
    public static NewMockEvent? FindDue(Round round, TimeSpan now)
    {
        var left = GetRemainingTime(round, now);
        if (left <= WrapUpDuration)
        {
            var about = round.Mock.IsDesign ? "this design" : "your answer";
            return SayOnce(
                round, new Cue(CueKind.Worry), $"{FormatMinutes(left)} left. What worries you most about {about}?");
        }

        // A candidate who enters a stage late still gets half of its time.
        var stage = round.Mock.Stages[round.Stage];
        var spent = now - round.GetLines(CueKind.Open, CueKind.Stage).Last().At;
        if (now < GetStageEnd(round, round.Stage)
            || spent < StageDurations.GetPlanned(round.Mock, round.Session, stage) / 2)
        {
            return null;
        }

        var isBehind =
            round.Stage < round.DesignStage && now >= GetStageEnd(round, round.DesignStage) && spent > WrapUpDuration;
        if (isBehind)
        {
            var missing = round.Mock.IsDesign ? "design" : "answer";
            return SayOnce(
                round,
                new Cue(CueKind.Time, BehindScheduleSubject),
                $"We have {FormatMinutes(left)} left, and no {missing} yet. Let's move on.");
        }

        return SayOnce(round, new Cue(CueKind.Time, round.Stage), FormatReminder(round, stage.Name, now));
    }

    private static string? FormatReminder(Round round, string stage, TimeSpan now) => stage switch
    {
        MockPlan.Clarify when round.Mock.IsDesign => $"We're at {FormatMinutes(now)}. Let's put some numbers on it.",
        MockPlan.Clarify => $"We're at {FormatMinutes(now)}. Let's hear your answer.",
        MockPlan.Sizing => $"{FormatMinutes(now)}. I'd like to see a drawing now.",
        MockPlan.HighLevelDesign or MockPlan.Answer when now.TotalMinutes / round.Session.Minutes < MaxHalfwayShare =>
            "We're halfway. Let's go deeper on one part.",
        MockPlan.HighLevelDesign or MockPlan.Answer => $"We're at {FormatMinutes(now)}. Let's go deeper on one part.",
        MockPlan.DeepDive or MockPlan.FollowUps when !round.GetLines(CueKind.Curveball).Any() =>
            $"{FormatMinutes(GetRemainingTime(round, now))} left. After this one, I'll break something.",
        _ => null,
    };

    private static NewMockEvent? SayOnce(Round round, Cue cue, string? words) =>
        words is null || round.HasCue(cue) ? null : cue.Say(Prose.Capitalize(words));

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

using Interview.Data.Plans;
using Interview.Practice.Coaching;
using Interview.Questions;

namespace Interview.Web.Study.Today;

/// <summary>Reads what was checked off by hand, in entries without a date, up to data format 3.</summary>
internal static class LegacyPlanLog
{
    public static IEnumerable<StudyAction> ListActivities(
        FollowedPlan? plan, QuestionBank bank, Func<DateTimeOffset, DateOnly> dayOf)
    {
        // False sorts before true, so a day's title is looked up in the learner's own preset first.
        var presetDays = bank.Plans.OrderBy(preset => preset.Slug != plan?.Plan).SelectMany(preset => preset.Days);
        return plan?.Ticks.SelectMany(entry => Parse(entry.Key, dayOf(entry.Value))) ?? [];

        IEnumerable<StudyAction> Parse(string entry, DateOnly date) => entry.Split(' ', 2) switch
        {
            ["topic", var topic] => [new(date, StudyActionKind.Closed, topic)],
            ["read", var topic] => [new(date, StudyActionKind.Closed, topic), new(date, StudyActionKind.Read, topic)],
            ["run", var link] => [new(date, StudyActionKind.Ran, link.Split('?')[0])],
            ["day", var title] => presetDays.Where(day => day.Title == title).Take(1)
                .SelectMany(day => day.Read, (_, topic) => new StudyAction(date, StudyActionKind.Closed, topic)),
            _ => [],
        };
    }
}

using Interview.Mocks.Sessions;
using Interview.Practice.Coaching;
using Interview.Practice.Planning;
using Interview.Questions;
using Interview.Web.Shared.Controls;
using Interview.Web.Study.Today;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Study.Plans;

/// <summary>Fills the form from the learner's plan, or else from a preset.</summary>
public sealed partial class InterviewPlanForm(QuestionBank bank, TimeProvider time)
{
    private const int DefaultDays = 14;

    private static readonly Weekdays[] Days =
    [
        Weekdays.Monday, Weekdays.Tuesday, Weekdays.Wednesday, Weekdays.Thursday, Weekdays.Friday,
        Weekdays.Saturday, Weekdays.Sunday,
    ];

    private DateOnly _today;
    private DateOnly? _date;
    private int _minutes;
    private Weekdays _week;
    private StudyPlan? _preset;

    /// <summary>The preset to select, or null for the learner's own.</summary>
    [Parameter] public StudyPlan? Preset { get; set; }

    /// <summary>Whether it also asks for the weekdays.</summary>
    [Parameter] public bool IsFull { get; set; }

    /// <summary>Whether the form is secondary to another action on the page.</summary>
    [Parameter] public bool IsAside { get; set; }

    [CascadingParameter] private DailyPlan? Day { get; set; }

    private static IEnumerable<SelectOption> Rounds =>
        Enum.GetValues<RoundKind>().Select(round => new SelectOption($"{round}", DayText.GetTitle(round)));

    private static IEnumerable<SelectOption> Levels =>
        Enum.GetValues<InterviewLevel>().Select(level => new SelectOption($"{level}", LevelLabels.GetLabel(level)));

    private static IEnumerable<SelectOption> MinuteOptions =>
        Goal.MinutesOffered.Select(minutes => new SelectOption($"{minutes}", $"{minutes} min"));

    private static IEnumerable<SelectOption> DayOptions =>
        Days.Select(day => new SelectOption($"{day}", $"{day}"[..3]));

    /// <summary>Presets aren't offered, but someone who came by a preset's URL can follow it, or leave it.</summary>
    private IEnumerable<SelectOption> PresetOptions => [new("", "Most asked first"), new(_preset!.Slug, _preset.Title)];

    private string[] SelectedDays => [.. Days.Where(day => _week.HasFlag(day)).Select(day => $"{day}")];

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        _today = TimeText.ToStudyDay(time.GetUtcNow());
        _preset = Preset ?? bank.FindPreset(Day?.Plan?.Plan);
        if (Day is { HasSchedule: true, Plan: { } plan })
        {
            _date = Day.Upcoming.Min(date => (DateOnly?)date);
            _minutes = Day.Goal.Minutes;
            _week = plan.Dates.Week;
            return;
        }

        _date = SuggestDate();
        _minutes = _preset?.GetMinutes() ?? Goal.UsualDay;
        _week = _preset?.GetWeekdays() ?? Weekdays.All;
    }

    private DateOnly SuggestDate()
    {
        if (Day?.Learner.Settings.InterviewOn is { } saved && saved > _today)
        {
            return saved;
        }

        return _preset?.GetEnd(_today) ?? _today.AddDays(DefaultDays);
    }
}

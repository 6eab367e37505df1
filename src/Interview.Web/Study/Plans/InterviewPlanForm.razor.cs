using Interview.Data.Visitors;
using Interview.Mocks.Sessions;
using Interview.Practice.Coaching;
using Interview.Practice.Planning;
using Interview.Questions;
using Interview.Web.Shared.Controls;
using Interview.Web.Shared.Forms;
using Interview.Web.Shared.Visitors;
using Interview.Web.Study.Today;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Study.Plans;

/// <summary>Fills the form from the learner's plan, or else from a preset.</summary>
public sealed partial class InterviewPlanForm(QuestionBank bank, VisitorAccounts visitors, TimeProvider time)
{
    internal const string Name = "plan";

    private const int DefaultDays = 14;

    private static readonly Weekdays[] Days =
    [
        Weekdays.Monday, Weekdays.Tuesday, Weekdays.Wednesday, Weekdays.Thursday, Weekdays.Friday,
        Weekdays.Saturday, Weekdays.Sunday,
    ];

    private DateOnly _today;
    private StudyPlan? _preset;
    private PlanFields _fields = null!;

    /// <summary>The settings of the learner's plan, or null if they have none.</summary>
    private PlanFields? _stored;

    /// <summary>The preset to select, or null for the learner's own.</summary>
    [Parameter] public StudyPlan? Preset { get; set; }

    /// <summary>Whether it also asks for the weekdays.</summary>
    [Parameter] public bool IsFull { get; set; }

    /// <summary>Whether the form is secondary to another action on the page.</summary>
    [Parameter] public bool IsAside { get; set; }

    [CascadingParameter] private DailyPlan? Day { get; set; }
    [CascadingParameter] private HttpContext Context { get; set; } = null!;
    [SupplyParameterFromForm(FormName = Name, Name = "")] private PlanFields? Sent { get; set; }
    [Inject] private InterviewPlans Plans { get; set; } = null!;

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

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        _today = TimeText.ToStudyDay(time.GetUtcNow());
        _preset = Preset ?? bank.FindPreset(Day?.Plan?.Plan);
        if (Day is { HasSchedule: true, Plan: { } plan })
        {
            var nearest = Day.Upcoming.Select(PlanLog.FormatDate).FirstOrDefault();
            _stored = CreateFields(nearest, Day.Goal.Minutes, plan.Dates.Week, bank.FindPreset(plan.Plan));
            _fields = Sent ?? CreateFields(nearest, Day.Goal.Minutes, plan.Dates.Week, _preset);
            return;
        }

        var minutes = _preset?.GetMinutes() ?? Goal.UsualDay;
        var week = _preset?.GetWeekdays() ?? Weekdays.All;
        _fields = Sent ?? CreateFields(PlanLog.FormatDate(SuggestDate()), minutes, week, _preset);
    }

    private PlanFields CreateFields(string? date, int minutes, Weekdays week, StudyPlan? preset) => new()
    {
        Date = date,
        Round = $"{Day?.Log.Round ?? PlanLog.DefaultRound}",
        Level = $"{Day?.Level ?? InterviewLevel.Senior}",
        Minutes = $"{minutes}",
        Week = [.. Days.Where(day => week.HasFlag(day)).Select(day => $"{day}")],
        Preset = preset?.Slug,
    };

    private async Task<Result<NextPage>> Save()
    {
        var sent = Sent ?? new PlanFields();
        var result = (_stored is null ? sent : sent.KeepUntouched(_stored, Context.Request)).Parse(Plans, bank);
        if (result is PlanSettings chosen)
        {
            await Plans.Start(await Context.EnsureVisitor(visitors), chosen);
        }

        return result.ThenShow("/");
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

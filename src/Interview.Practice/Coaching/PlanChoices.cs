using System.Collections.Immutable;
using Interview.Practice.Planning;

namespace Interview.Practice.Coaching;

/// <summary>What a learner has chosen for their plan. The defaults are those of a learner without one.</summary>
/// <param name="Level">The level of the questions to aim at.</param>
public sealed record PlanChoices(int Level)
{
    /// <summary>The plan's first day and weekdays, or null without a plan.</summary>
    public StudyDates? Dates { get; init; }

    public DateOnly? Interview { get; init; }

    public ImmutableArray<DateOnly> OtherInterviews { get; init; } = [];

    public ImmutableArray<DateOnly> DaysOff { get; init; } = [];

    /// <summary>The daily minutes, if the learner chose them.</summary>
    public int? Minutes { get; init; }

    /// <summary>The daily minutes of the preset that the learner follows, if any.</summary>
    public int? PresetMinutes { get; init; }

    public bool IsDesignRound { get; init; }

    public Goal ToGoal(DateOnly today)
    {
        var interviews = ListInterviews();

        // The first day can still be ahead, for example after the learner has traveled west. The plan then starts now.
        var first = Dates?.First < today ? Dates.First : today;
        return new Goal(first, interviews, Level, ChooseMinutes(interviews, today))
        {
            IsDesignRound = IsDesignRound,
            IsOff = date => DaysOff.Contains(date) || Dates?.IsStudyDay(date) == false,
        };
    }

    /// <summary>An interview's date outlives its plan, so it counts only if this plan began by then.</summary>
    private ImmutableArray<DateOnly> ListInterviews() =>
        Interview is { } interview && interview >= Dates?.First ? [interview, .. OtherInterviews] : [];

    private int ChooseMinutes(ImmutableArray<DateOnly> interviews, DateOnly today)
    {
        // Days are short, unless an interview is still ahead or the learner follows a preset without a date.
        var hasFullDays = interviews.IsEmpty ? PresetMinutes is not null : interviews.Any(date => date >= today);
        if (!hasFullDays)
        {
            return Goal.ShortDay;
        }

        return Minutes ?? PresetMinutes ?? Goal.UsualDay;
    }
}

using Interview.Mocks.Sessions;
using Interview.Practice.Coaching;
using Interview.Practice.Planning;
using Interview.Questions;
using Interview.Web.Shared;
using Interview.Web.Shared.Forms;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Plans;

/// <summary>A plan's settings as its form shows and sends them.</summary>
/// <remarks>Fields are bound as text, so that invalid values get our own error messages.</remarks>
internal sealed class PlanFields
{
    public string? Date { get; set; }
    public string? Round { get; set; }
    public string? Level { get; set; }
    public string? Minutes { get; set; }
    public string[]? Week { get; set; }
    public string? Preset { get; set; }

    public IEnumerable<(string Name, string? Value)> ListValues() =>
    [
        ("date", Date), ("round", Round), ("level", Level), ("minutes", Minutes), ("preset", Preset),
        .. (Week ?? []).Select(day => ("week", (string?)day)),
    ];

    /// <summary>Replaces each field that the learner didn't touch with its stored value.</summary>
    public PlanFields KeepUntouched(PlanFields stored, HttpRequest request)
    {
        return new PlanFields
        {
            Date = Choose("date").Date,
            Round = Choose("round").Round,
            Level = Choose("level").Level,
            Minutes = Choose("minutes").Minutes,
            Week = Choose("week").Week,
            Preset = Choose("preset").Preset,
        };

        PlanFields Choose(string name) => ShownValues.IsTouched(request, name) ? this : stored;
    }

    /// <summary>Parses the fields, or says what's wrong with each one that can't be used.</summary>
    public Result<PlanSettings> Parse(InterviewPlans plans, QuestionBank bank)
    {
        var preset = bank.FindPreset(Preset);
        var interview = plans.ParseInterviewDate(Date);
        var minutes = Minutes is null ? Goal.UsualDay : FormText.ParseInt(Minutes) ?? 0;
        List<string> problems = [];
        if (interview is null && (preset is null || !string.IsNullOrEmpty(Date)))
        {
            problems.Add(InterviewPlans.DateProblem);
        }

        if (!Goal.MinutesOffered.Contains(minutes))
        {
            problems.Add("Choose 45, 90, or 120 minutes a day.");
        }

        if (problems.Count > 0)
        {
            return new Refusal.Invalid(string.Join(' ', problems));
        }

        var round = FormText.ParseEnum<RoundKind>(Round);
        var level = FormText.ParseEnum<InterviewLevel>(Level);
        return new PlanSettings(interview, round, level, minutes, ParseWeek(), preset);
    }

    /// <summary>Combines the selected weekdays. If none is selected, every day is a study day.</summary>
    private Weekdays ParseWeek()
    {
        var week = Weekdays.None;
        foreach (var name in Week ?? [])
        {
            week |= FormText.ParseEnum<Weekdays>(name) ?? Weekdays.None;
        }

        return week == Weekdays.None ? Weekdays.All : week;
    }
}

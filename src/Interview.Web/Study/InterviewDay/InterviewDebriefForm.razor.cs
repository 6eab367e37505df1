using System.Collections.Immutable;
using Interview.Data.Questions;
using Interview.Data.Visitors;
using Interview.Playback.Formatting;
using Interview.Web.Shared;
using Interview.Web.Shared.Controls;
using Interview.Web.Shared.Forms;
using Interview.Web.Shared.Visitors;
using Interview.Web.Study.Plans;
using Interview.Web.Study.Today;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Study.InterviewDay;

/// <summary>Saves what a learner says about their interview, and does what they chose to do next.</summary>
public sealed partial class InterviewDebriefForm(VisitorAccounts visitors, TimeProvider time)
{
    internal const string Name = "debrief";

    private static readonly ImmutableArray<SelectOption> Verdicts =
        [new("well", "Well"), new("unsure", "Hard to say"), new("badly", "Not well")];

    [CascadingParameter] private DailyPlan? Day { get; set; }
    [CascadingParameter] private HttpContext Context { get; set; } = null!;
    [SupplyParameterFromForm(FormName = Name, Name = "went")] private string? Went { get; set; }
    [SupplyParameterFromForm(FormName = Name, Name = "asked")] private string? Asked { get; set; }
    [SupplyParameterFromForm(FormName = Name, Name = "date")] private string? Date { get; set; }
    [SupplyParameterFromForm(FormName = Name, Name = "then")] private string? Then { get; set; }
    [Inject] private DebriefQuestions Questions { get; set; } = null!;
    [Inject] private InterviewPlans Plans { get; set; } = null!;
    [Inject] private DayReader Days { get; set; } = null!;
    [Inject] private PlanLogWriter Log { get; set; } = null!;

    private DateOnly Today => TimeText.ToStudyDay(time.GetUtcNow());

    private string? NextDate => Day?.Upcoming.Select(PlanLog.FormatDate).FirstOrDefault();

    private async Task<Result<NextPage>> Save()
    {
        if (string.Join(' ', ListProblems()) is { Length: > 0 } problems)
        {
            return new Refusal.Invalid(problems);
        }

        var user = await Context.EnsureVisitor(visitors);
        if (await Questions.Save(user, DebriefQuestions.ParseLines(Asked)) is not { } ids)
        {
            return new Refusal.Invalid(
                $"You can have up to {Numbers.FormatCount(OwnQuestions.MaxQuestions)} questions of your own. "
                + "Delete some first.");
        }

        if (Then == "plan")
        {
            await Plans.StartNextRound(user, Plans.ParseInterviewDate(Date)!.Value);
        }

        if (await Days.Load(user) is { } day)
        {
            await Log.Write(day, ListLogEntries(day.Date, ids));
        }

        return new NextPage("/");
    }

    private IEnumerable<string> ListProblems()
    {
        if (FormText.NormalizeLines(Asked).Length > DebriefQuestions.MaxTextLength
            || DebriefQuestions.ParseLines(Asked).Count > DebriefQuestions.MaxLines)
        {
            yield return $"Write up to {DebriefQuestions.MaxLines} questions, "
                + $"with up to {Numbers.FormatCount(DebriefQuestions.MaxTextLength)} characters.";
        }

        if (Then == "plan" && Plans.ParseInterviewDate(Date) is null)
        {
            yield return InterviewPlans.DateProblem;
        }
    }

    private List<PlanEvent> ListLogEntries(DateOnly today, List<string> questionIds)
    {
        var verdict = Verdicts.FirstOrDefault(entry => entry.Value == Went)?.Value ?? "";
        List<PlanEvent> entries = [new InterviewDebriefed(Day?.RecentInterview ?? today, verdict)];

        // The coach plans a day from what happened before it, so yesterday's date puts the questions on today's plan.
        entries.AddRange(questionIds.Select(id => new InterviewQuestionSaved(today.AddDays(-1), id)));
        if (Then == "pause")
        {
            entries.Add(new ReviewsPaused(today));
        }

        return entries;
    }
}

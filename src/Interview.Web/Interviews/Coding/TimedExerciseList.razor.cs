using Interview.Data.Mocks;
using Interview.Mocks.Sessions;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Web.Interviews.Report;
using Interview.Web.Interviews.Room;
using Interview.Web.Shared.Controls;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Authorization;

namespace Interview.Web.Interviews.Coding;

/// <summary>The user's timed exercises, with the unfinished ones first.</summary>
public sealed partial class TimedExerciseList
{
    private List<(MockSummary Session, CodeQuestion Exercise)> _sessions = [];
    private IReadOnlySet<Guid> _solvedSessionIds = new HashSet<Guid>();

    [CascadingParameter] private Task<AuthenticationState> Authentication { get; set; } = null!;

    [Inject] private QuestionBank Bank { get; set; } = null!;

    [Inject] private MockSummaries Summaries { get; set; } = null!;

    [Inject] private TimedExercises TimedExercises { get; set; } = null!;

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        if (await Authentication.GetVisitorId() is not { } user)
        {
            return;
        }

        var coding = from session in await Summaries.ListForUser(user)
                     let exercise = Bank.FindExercise(session)
                     where exercise is not null
                     orderby session.IsEnded
                     select (session, exercise);
        _sessions = [.. coding];
        if (_sessions.Count > 0)
        {
            _solvedSessionIds = await TimedExercises.ListSolvedIds(user);
        }
    }

    private static string GetUrl(MockSummary session) =>
        session.IsEnded ? MockReportPage.GetUrl(session.Id) : RoomEndpoints.GetUrl(session.Id);

    private static string GetTitle(MockSummary session, CodeQuestion exercise) =>
        session.IsStarted || session.Role == MockRole.Interviewer ? exercise.Title : TimedExercise.Label;

    private string DescribeState(MockSummary session) => session switch
    {
        { IsEnded: true } =>
            $"{DescribeOutcome(session)} · {TimeText.FormatDate(TimeText.ToLocalDate(session.CreatedAt))}",
        { IsStarted: true } => "In progress",
        { ScheduledFor: { } at } => TimeText.FormatDateTime(at),
        _ => "Not started",
    };

    private string DescribeOutcome(MockSummary session)
    {
        if (session.Role == MockRole.Interviewer)
        {
            return "You were the interviewer";
        }

        return _solvedSessionIds.Contains(session.Id) ? "Solved" : "Not solved";
    }
}

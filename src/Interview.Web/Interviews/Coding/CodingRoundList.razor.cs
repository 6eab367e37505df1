using Interview.Data.Mocks;
using Interview.Mocks.Rounds;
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
public sealed partial class CodingRoundList
{
    private List<(MockSummary Round, CodeQuestion Exercise)> _rounds = [];
    private IReadOnlySet<Guid> _solvedRoundIds = new HashSet<Guid>();

    [CascadingParameter] private Task<AuthenticationState> Authentication { get; set; } = null!;

    [Inject] private QuestionBank Bank { get; set; } = null!;

    [Inject] private MockSummaries Summaries { get; set; } = null!;

    [Inject] private CodingRounds Rounds { get; set; } = null!;

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        if (await Authentication.GetVisitorId() is not { } user)
        {
            return;
        }

        var coding = from round in await Summaries.ListForUser(user)
                     let exercise = Bank.FindExercise(round)
                     where exercise is not null
                     orderby round.IsEnded
                     select (round, exercise);
        _rounds = [.. coding];
        if (_rounds.Count > 0)
        {
            _solvedRoundIds = await Rounds.ListSolvedIds(user);
        }
    }

    private static string GetUrl(MockSummary round) =>
        round.IsEnded ? MockReportEndpoints.GetUrl(round.Id) : RoomEndpoints.GetUrl(round.Id);

    private static string GetTitle(MockSummary round, CodeQuestion exercise) =>
        round.IsStarted || round.Role == MockRole.Interviewer ? exercise.Title : CodingRound.Label;

    private string DescribeState(MockSummary round) => round switch
    {
        { IsEnded: true } => $"{DescribeOutcome(round)} · {TimeText.FormatDate(TimeText.ToLocalDate(round.CreatedAt))}",
        { IsStarted: true } => "In progress",
        { ScheduledFor: { } at } => TimeText.FormatDateTime(at),
        _ => "Not started",
    };

    private string DescribeOutcome(MockSummary round)
    {
        if (round.Role == MockRole.Interviewer)
        {
            return "You were the interviewer";
        }

        return _solvedRoundIds.Contains(round.Id) ? "Solved" : "Not solved";
    }
}

using System.Globalization;
using Interview.Data.Preferences;
using Interview.Data.Teams.Reports;
using Interview.Questions;
using Interview.Web.Features.Mocks;
using Interview.Web.Features.Mocks.Room;

namespace Interview.Web.Features.Teams.Reports;

/// <summary>The buttons beside the interviews in a candidate's report.</summary>
internal static class InterviewActions
{
    public static void MapInterviewActions(this IEndpointRouteBuilder assessment)
    {
        var interviews = assessment.MapGroup("/candidates/{candidate:guid}/report/interviews");
        interviews.MapPost("", Create);
        interviews.MapPost("/add", Add);
        interviews.MapPost("/{session:guid}/notes", Annotate);
    }

    /// <summary>The id of the interview whose room or report has an address; null where it is none.</summary>
    public static Guid? SessionOf(string address) =>
        address.Split('/', '?', '#').SkipWhile(part => part != "sessions").ElementAtOrDefault(1) is { } id
        && Guid.TryParse(id, out var session)
            ? session
            : null;

    private static async Task<IResult> Create(
        Guid organization,
        Guid candidate,
        IFormCollection form,
        QuestionBank bank,
        CandidateInterviews interviews,
        TimeProvider time,
        HttpContext context)
    {
        if (bank.Mocks.FirstOrDefault(mock => mock.Slug == form["mock"]) is not { } mock
            || !Enum.TryParse<InterviewLevel>(form["level"], out var level)
            || !Enum.IsDefined(level)
            || !int.TryParse(form["minutes"], CultureInfo.InvariantCulture, out var minutes)
            || !StageTimes.Lengths.Contains(minutes))
        {
            return TypedResults.NotFound();
        }

        var when = Appointment.Read(form["when"], time.GetUtcNow());
        var session = await interviews.Create(
            context.Member(), organization, candidate, mock.Slug, level, minutes, when);
        return (session is not null).Then(RoomActions.Address(session ?? default));
    }

    private static async Task<IResult> Add(
        Guid organization,
        Guid assessment,
        Guid candidate,
        IFormCollection form,
        CandidateInterviews interviews,
        HttpContext context)
    {
        var isDone = SessionOf(form["link"].ToString()) is { } session
            && await interviews.Attach(context.Member(), organization, candidate, session);
        return isDone.Then(Report(organization, assessment, candidate));
    }

    private static async Task<IResult> Annotate(
        Guid organization,
        Guid assessment,
        Guid candidate,
        Guid session,
        IFormCollection form,
        CandidateInterviews interviews,
        HttpContext context)
    {
        var notes = form["notes"].ToString().ReplaceLineEndings("\n").Trim();
        var isDone = await interviews.Annotate(context.Member(), organization, candidate, session, notes);
        return isDone.Then(Report(organization, assessment, candidate));
    }

    private static string Report(Guid organization, Guid assessment, Guid candidate) =>
        $"/teams/{organization}/assessments/{assessment}/candidates/{candidate}/report#interviews";
}

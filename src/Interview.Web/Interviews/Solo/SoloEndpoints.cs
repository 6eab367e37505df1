using Interview.Data.Mocks;
using Interview.Mocks.Conversation;
using Interview.Mocks.Sessions;
using Interview.Mocks.Solo;
using Interview.Questions;
using Interview.Web.Interviews.Report;
using Interview.Web.Interviews.Room;
using Interview.Web.Shared.Drafts;
using Interview.Web.Shared.Errors;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Interview.Web.Interviews.Solo;

/// <summary>Starts solo mocks, and handles the buttons of their steps.</summary>
internal static class SoloEndpoints
{
    /// <summary>Servers and proxies refuse request lines of 8 KB.</summary>
    private const int MaxQueryLength = 4000;

    public static string GetActionUrl(Guid id) => $"{RoomEndpoints.GetUrl(id)}/step";

    /// <summary>The URL that shows a finished session's step again.</summary>
    public static string GetStepUrl(Guid id, SoloStep step) => $"{RoomEndpoints.GetUrl(id)}?step={step.Id}";

    /// <summary>Starts a session without a partner, and returns its ID.</summary>
    public static async Task<Guid> StartSolo(
        this MockSessions sessions,
        QuestionBank bank,
        Guid user,
        string mock,
        InterviewLevel level,
        int minutes,
        SoloMode mode = SoloMode.Alone)
    {
        var id = await sessions.Create(user, mock, level, minutes, partner: null);
        await sessions.Add(user, id, session =>
        {
            // A match can name a mock that the bank has lost since. Its page then says so.
            if (MockState.Of(bank, session) is not { } state)
            {
                return [];
            }

            if (mode == SoloMode.Alone)
            {
                // Train the question matcher in the background while the candidate reads the task.
                _ = Task.Run(state.Script.Learn, CancellationToken.None);
            }

            return SoloMock.Start(state, mode);
        });
        return id;
    }

    public static async Task<IResult> Execute(
        Guid id,
        [AsParameters] StepForm form,
        QuestionBank bank,
        MockSessions sessions,
        MockDocuments documents,
        HttpContext context)
    {
        var cancel = context.RequestAborted;
        if (context.User.GetVisitorId() is not { } user
            || await sessions.Find(user, id, cancel) is not { HasSteps: true } loaded)
        {
            return TypedResults.NotFound();
        }

        var papers = await documents.Load(loaded, cancel: cancel);
        var command = form.ToCommand();
        var result = await sessions.ExecuteStep(user, id, session => new StepHandler(Read(session), command));
        if (result.Refusal is { } refusal and not MockRefusal.StepRefused)
        {
            return new RefusalResult(refusal.Message, command.Text);
        }

        if (await sessions.Find(user, id, cancel) is not { } saved)
        {
            return new RefusalResult(MockRefusal.Missing.Message, command.Text);
        }

        var solo = Read(saved);
        if (result is MockRefusal.StepRefused refused)
        {
            return Refuse(refused.Reason, solo, command, context);
        }

        var showsStrongAnswer = solo is { Current: null, Redo: null, Plan.Mode: SoloMode.Alone }
            && command.Action is not (StepAction.End or StepAction.Redo);
        return showsStrongAnswer
            ? TypedResults.LocalRedirect(GetStepUrl(id, solo.Comparison.Step))
            : Redirect(solo, context.Request.QueryString);

        SoloMock Read(MockSession session) => SoloMock.Of(MockState.Of(bank, session, papers))!;
    }

    private static IResult Refuse(StepRefusal reason, SoloMock solo, StepCommand command, HttpContext context)
    {
        if (reason != StepRefusal.Stale)
        {
            DraftCleanupMiddleware.Keep(context);
            var query = context.Request.QueryString.Add("refusal", $"{reason}");
            if (reason != StepRefusal.UnreadableEstimate)
            {
                return Redirect(solo, query);
            }

            // Without scripts, there's no draft to fill the fields from.
            query = command.Texts.Aggregate(query, (withTexts, text) => withTexts.Add("text", text));
            return query.Value!.Length <= MaxQueryLength
                ? Redirect(solo, query)
                : new RefusalResult("That's too long. Type one number or formula in each field.", command.Text);
        }

        // Another tab's text would be lost, so it's shown.
        const string MovedOn = "That wasn't saved, because this mock has moved on in another tab.";
        var stored = solo.Events.SelectMany(ListTexts).Append("");
        if (command.Texts.Except(stored, StringComparer.Ordinal).Any())
        {
            return new RefusalResult(MovedOn, command.Text);
        }

        if (new StepHandler(solo, command).IsRepeat())
        {
            return Redirect(solo, context.Request.QueryString);
        }

        // After the last step, there's no screen to show the notice on.
        return solo.Current is null
            ? new RefusalResult(MovedOn)
            : Redirect(solo, context.Request.QueryString.Add("refusal", $"{StepRefusal.Stale}"));
    }

    private static IEnumerable<string> ListTexts(StepEvent stepEvent) => stepEvent switch
    {
        QuestionAsked question => [question.Text],
        TextAnswered answer => [answer.Text],
        EstimatesChecked answer => answer.Estimates.Select(estimate => estimate.Text),
        _ => [],
    };

    private static RedirectHttpResult Redirect(SoloMock solo, QueryString query)
    {
        var id = solo.MockState.Session.Id;
        var end = solo.Redo is { IsFromToday: true } ? "/" : MockReportEndpoints.GetUrl(id);
        return TypedResults.LocalRedirect(solo.Current is null ? end : $"{RoomEndpoints.GetUrl(id)}{query}");
    }
}

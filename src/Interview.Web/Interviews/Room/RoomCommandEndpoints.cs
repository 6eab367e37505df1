using Interview.Data.Mocks;
using Interview.Mocks.Conversation;
using Interview.Mocks.Designs;
using Interview.Mocks.Reports;
using Interview.Mocks.Runs;
using Interview.Mocks.Sessions;
using Interview.Mocks.Solo;
using Interview.Questions;
using Interview.Web.Interviews.Coding;
using Interview.Web.Interviews.Partners.Meeting;
using Interview.Web.Interviews.Report;
using Interview.Web.Shared;
using Interview.Web.Shared.Errors;
using Interview.Web.Shared.Visitors;

namespace Interview.Web.Interviews.Room;

/// <summary>Handles the room's buttons.</summary>
internal static class RoomCommandEndpoints
{
    public static async Task<IResult> Execute(
        Guid id,
        [AsParameters] RoomCommand command,
        QuestionBank bank,
        MockSessions sessions,
        MockDocuments documents,
        TimeProvider time,
        HttpContext context)
    {
        var cancel = context.RequestAborted;
        if (context.User.GetVisitorId() is not { } user || await sessions.Find(user, id, cancel) is not { } session)
        {
            return TypedResults.NotFound();
        }

        var state = MockState.Of(bank, session);
        if (state is null && TimedExercise.Of(session, bank) is null)
        {
            return TypedResults.NotFound();
        }

        var papers = await documents.Load(session, cancel: cancel);
        if (session.HasSteps || FindHandler(state, command, papers, bank, time, cancel) is not { } handler)
        {
            return new MockRefusal.WrongState().ToConflict();
        }

        var added = await sessions.Add(user, id, handler);
        if (added is Refusal refusal)
        {
            // Without the page's script, the browser has navigated away from the message, so the refusal includes it.
            if (command.Act == "say" && context.Request.Headers["Sec-Fetch-Mode"] == "navigate")
            {
                return new RefusalResult(refusal.Message, command.Text);
            }

            return refusal.ToConflict();
        }

        return TypedResults.LocalRedirect(command.Act == "end" ? GetUrlAfterEnd(session) : RoomEndpoints.GetUrl(id));
    }

    private static string GetUrlAfterEnd(MockSession session)
    {
        if (session is { Match: { } match, Role: MockRole.Interviewer })
        {
            return $"{MatchEndpoints.GetUrl(match)}/feedback";
        }

        return MockReportPage.GetUrl(session.Id);
    }

    /// <summary>The handler for any of the room's buttons, or null if there's no such button.</summary>
    /// <param name="state">The design mock, or null for a timed exercise.</param>
    private static Func<MockSession, IEnumerable<MockEvent>>? FindHandler(
        MockState? state,
        RoomCommand command,
        IReadOnlyDictionary<MockDocument, DocumentText> documents,
        QuestionBank bank,
        TimeProvider time,
        CancellationToken cancel)
    {
        if (state is null)
        {
            var text = FormText.NormalizeLines(command.Text);
            return FindClockHandler(command.Act)
                ?? (session => TimedExercise.Of(session, bank)!.CreateEvents(command.Act, text));
        }

        // A partner's script depends on the grades, not on the documents.
        var usedDocuments = state.Session.Role == MockRole.Candidate ? documents : null;
        var handler = FindScriptHandler(state, command, time)
            ?? FindDesignHandler(state, command, bank, time, cancel);
        if (handler is null)
        {
            return FindClockHandler(command.Act);
        }

        return session => handler(MockState.Of(bank, session, usedDocuments)!);
    }

    /// <summary>The handler for a button in a partner's script, or null for any other button.</summary>
    private static Func<MockState, MockEvent[]>? FindScriptHandler(
        MockState loadedSession, RoomCommand command, TimeProvider time) =>
        (loadedSession.Session.Role, command.Act) switch
        {
            (MockRole.Interviewer, "end") => InterviewerPrompter.Finish,
            (MockRole.Interviewer, "said" or "skip") when loadedSession.Session.IsStarted =>
                state => RecordScriptLine(state, command, time),
            _ => null,
        };

    private static MockEvent[] RecordScriptLine(MockState state, RoomCommand command, TimeProvider time)
    {
        var elapsed = MockTimes.Compute(state.Session, time.GetUtcNow()).Total;
        var line = InterviewerPrompter.ListSuggestedLines(state, elapsed)
            .FirstOrDefault(suggested => suggested.Key == command.Place);
        if (line is null)
        {
            return [];
        }

        return command.Act == "said" ? line.Events : line.Skipped;
    }

    /// <summary>The handler for a clock button, or null for any other button.</summary>
    private static Func<MockSession, IEnumerable<MockEvent>>? FindClockHandler(string? act) => act switch
    {
        "start" => _ => MockAgenda.StartEvents,
        "pause" => _ => [new ClockPaused()],
        "resume" => _ => [new ClockResumed()],
        "end" => session => [new MockEnded(session.IsAlone ? MockRole.Interviewer : session.Role)],
        _ => null,
    };

    /// <summary>The handler for a design mock's button, or null if there's no such button.</summary>
    private static Func<MockState, MockEvent[]>? FindDesignHandler(
        MockState loadedSession, RoomCommand command, QuestionBank bank, TimeProvider time, CancellationToken cancel)
    {
        var mock = loadedSession.Mock;
        var place = MockPlace.Read(command.Place ?? "");
        return command.Act switch
        {
            "say" when FormText.NormalizeLines(command.Text) is { Length: > 0 } words =>
                state => [new MessageSent(state.Session.Role, words)],
            "option" when place is not null => state => FixOptions.Choose(state, place, command.Option ?? ""),
            "continue" => SoloMock.Continue,
            "run-design" => RecordedRun.Record,
            "stage" when FormText.ParseInt(command.Stage) is { } stage && stage >= 0 && stage < mock.Stages.Length =>
                state => stage == state.Stage ? [] : MockAgenda.BeginStage(stage),
            "ask" when mock.FindPrompt(place) is not null => _ => [MockAgenda.Ask(place!.Stage, place.Number)],
            "answer" when mock.FindPrompt(place) is not null => _ => [new PromptAnswered(place!)],
            "mark" when mock.FindPoint(place) is not null && MockGrades.IsValidGrade(command.Mark ?? "") =>
                state => [new PointGraded(state.Session.Role, place!, MockGrades.ParseGrade(command.Mark))],
            "claim" when bank.Claims.FirstOrDefault(claim => claim.Id == command.Claim) is { } claim =>
                CreateClaimHandler(DesignClaimResult.Search(claim, command.ToSettings(claim.Scenario), time, cancel)),
            _ => null,
        };
    }

    private static Func<MockState, MockEvent[]> CreateClaimHandler(DesignClaimResult result) => _ => [result.ToEvent()];
}

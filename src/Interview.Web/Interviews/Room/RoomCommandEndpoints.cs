using Interview.Data.Mocks;
using Interview.Mocks.Conversation;
using Interview.Mocks.Reports;
using Interview.Mocks.Rounds;
using Interview.Mocks.Runs;
using Interview.Questions;
using Interview.Web.Interviews.Coding;
using Interview.Web.Interviews.Partners.Meeting;
using Interview.Web.Interviews.Report;
using Interview.Web.Shared;
using Interview.Web.Shared.Errors;
using Interview.Web.Shared.Visitors;

namespace Interview.Web.Interviews.Room;

/// <summary>Handles the room's buttons and decides when the interviewer takes a turn.</summary>
internal static class RoomCommandEndpoints
{
    public static async Task<IResult> Execute(
        Guid id,
        [AsParameters] RoomCommand move,
        QuestionBank bank,
        MockSessions sessions,
        MockDocuments documents,
        InterviewerTurnRunner turns,
        TimeProvider time,
        HttpContext context)
    {
        var cancel = context.RequestAborted;
        if (context.User.GetVisitorId() is not { } user || await sessions.Find(user, id, cancel) is not { } session)
        {
            return TypedResults.NotFound();
        }

        var round = Round.Of(bank, session);
        if (round is null && CodingRound.Of(session, bank) is null)
        {
            return TypedResults.NotFound();
        }

        var papers = await SaveAndLoadDocuments(documents, user, session, move, cancel);
        if (FindHandler(round, move, papers, bank, time, cancel) is not { } handler)
        {
            return MockRefusals.ToConflict(MockOutcome.WrongState);
        }

        var outcome = await sessions.Add(user, id, handler);
        if (outcome != MockOutcome.Succeeded)
        {
            // Without the page's script, the browser has left the field that held the message.
            if (move.Act == "say" && context.Request.Headers["Sec-Fetch-Mode"] == "navigate")
            {
                return new RefusalResult(MockRefusals.Describe(outcome), move.Text);
            }

            return MockRefusals.ToConflict(outcome);
        }

        // The page's script shows the candidate's message first, and then requests a slow reply separately.
        if (!(move.Act == "say" && turns.CanBeSlow && context.Request.Headers["Sec-Fetch-Mode"] == "cors"))
        {
            await turns.TakeTurn(user, id, TimeSpan.Zero, cancel);
        }

        return TypedResults.LocalRedirect(move.Act == "end" ? GetUrlAfterEnd(session) : RoomEndpoints.GetUrl(id));
    }

    /// <summary>Redirects to the room if the interviewer said something. Otherwise, returns no content.</summary>
    public static async Task<IResult> TakeTurn(
        Guid id,
        [AsParameters] RoomCommand move,
        MockSessions sessions,
        MockDocuments documents,
        InterviewerTurnRunner turns,
        HttpContext context)
    {
        var cancel = context.RequestAborted;
        if (context.User.GetVisitorId() is not { } user
            || await sessions.Find(user, id, cancel) is not { IsAlone: true } session)
        {
            return TypedResults.NotFound();
        }

        await SaveAndLoadDocuments(documents, user, session, move, cancel);
        if (session.IsEnded)
        {
            return TypedResults.LocalRedirect(RoomEndpoints.GetUrl(id));
        }

        var idle = TimeSpan.FromSeconds(FormText.ParseInt(move.Idle) ?? 0);
        var hasChanged = await turns.TakeTurn(user, id, idle, cancel);
        return hasChanged ? TypedResults.LocalRedirect(RoomEndpoints.GetUrl(id)) : TypedResults.NoContent();
    }

    /// <summary>Saves the results posted with the form, then returns the documents.</summary>
    private static async Task<IReadOnlyDictionary<MockDocument, DocumentText>> SaveAndLoadDocuments(
        MockDocuments documents, Guid user, MockSession session, RoomCommand move, CancellationToken cancel)
    {
        var papers = await documents.Load(session, cancel: cancel);
        var results = move.Results?.ReplaceLineEndings("\n");
        if (session.IsEnded || results is null
            || results == (papers.GetValueOrDefault(MockDocument.Results)?.Text ?? ""))
        {
            return papers;
        }

        var saved = await documents.Write(user, session.Id, MockDocument.Results, results, basedOn: null, cancel);
        if (saved.Outcome == MockOutcome.Succeeded)
        {
            return await documents.Load(session, cancel: cancel);
        }

        return papers;
    }

    private static string GetUrlAfterEnd(
        MockSession session) => session is { Match: { } match, Role: MockRole.Interviewer }
        ? $"{MatchEndpoints.GetUrl(match)}/feedback"
        : MockReportEndpoints.GetUrl(session.Id);

    /// <summary>The handler for any of the room's buttons, or null if there's no such button.</summary>
    /// <param name="round">The design round, or null for a coding round.</param>
    private static Func<MockSession, IEnumerable<NewMockEvent>>? FindHandler(
        Round? round,
        RoomCommand move,
        IReadOnlyDictionary<MockDocument, DocumentText> documents,
        QuestionBank bank,
        TimeProvider time,
        CancellationToken cancel)
    {
        if (round is null)
        {
            var text = FormText.NormalizeLines(move.Text);
            return FindClockHandler(move.Act) ?? (now => CodingRound.Of(now, bank)!.CreateEvents(move.Act, text));
        }

        // A partner's script depends on the grades, not on the documents.
        var known = round.Session.Role == MockRole.Candidate ? documents : null;
        var handler = FindScriptHandler(round, move, time)
            ?? FindAssistantHandler(move)
            ?? FindDesignHandler(round, move, bank, cancel);
        return handler is null ? FindClockHandler(move.Act) : now => handler(Round.Of(bank, now, known)!);
    }

    /// <summary>The handler for a button in a partner's script, or null for any other button.</summary>
    private static Func<Round, NewMockEvent[]>? FindScriptHandler(Round before, RoomCommand move, TimeProvider time) =>
        (before.Session.Role, move.Act) switch
        {
            (MockRole.Interviewer, "end") => InterviewerPrompter.Finish,
            (MockRole.Interviewer, "said" or "skip") when before.Session.IsStarted => round =>
                InterviewerPrompter.ListSuggestedLines(round, MockTimes.Compute(round.Session, time.GetUtcNow()).Total)
                    .FirstOrDefault(line => line.Key == move.Place) is { } line
                    ? move.Act == "said" ? line.Events : line.Skipped
                    : [],
            _ => null,
        };

    /// <summary>The handler for a button that only a round with an assistant has, or null for any other.</summary>
    private static Func<Round, NewMockEvent[]>? FindAssistantHandler(RoomCommand move) => move.Act switch
    {
        "share" => AssistantRound.Share,
        "curveball" when MockPlace.Read(move.Place ?? "") is { } place =>
            round => AssistantRound.Throw(round, place.Number),
        _ => null,
    };

    /// <summary>The handler for a clock button, or null for any other button.</summary>
    private static Func<MockSession, IEnumerable<NewMockEvent>>? FindClockHandler(string? act) => act switch
    {
        "start" => _ => RoundAgenda.StartEvents,
        "pause" => _ => [new(MockRole.Interviewer, MockEventKind.Paused)],
        "resume" => _ => [new(MockRole.Interviewer, MockEventKind.Resumed)],
        "end" => session => [new(session.IsAlone ? MockRole.Interviewer : session.Role, MockEventKind.Ended)],
        _ => null,
    };

    /// <summary>The handler for a design round's button, or null if there's no such button.</summary>
    private static Func<Round, NewMockEvent[]>? FindDesignHandler(
        Round before, RoomCommand move, QuestionBank bank, CancellationToken cancel)
    {
        var mock = before.Mock;
        var place = MockPlace.Read(move.Place ?? "");
        return move.Act switch
        {
            "say" when FormText.NormalizeLines(move.Text) is { Length: > 0 } words =>
                round => ScriptedInterviewer.RecordMessage(round, words),
            "choose" => round => ScriptedInterviewer.ReplyToChoice(round, move.Intent),
            "option" when place is not null => round => CurveballChoice.Choose(round, place, move.Option ?? ""),
            "run-design" => FailedRuns.RecordAndAsk,
            "next" => round => RoundAgenda.AskNextQuestion(round, round.Stage),
            _ when RemarkButton.List(before).FirstOrDefault(button => button.Act == move.Act) is { } remark =>
                round => round.Session.IsAlone ? [new(MockRole.Candidate, MockEventKind.Said, remark.Message)] : [],
            "interrupt" => round =>
                round.Stage == round.DiveStage && !round.GetLines(CueKind.Curveball).Any()
                    ? Curveballs.Throw(round)
                    : [],
            "stage" when FormText.ParseInt(move.Stage) is >= 0 and var stage && stage < mock.Stages.Length =>
                round => RoundAgenda.RequestStage(round, stage),
            "ask" when mock.FindPrompt(place) is not null => _ => [RoundAgenda.Ask(place!.Stage, place.Number)],
            "answer" when mock.FindPrompt(place) is not null => round =>
                !round.Session.IsAlone ? [new(MockRole.Interviewer, MockEventKind.Answered, $"{place}")]
                : place!.Stage == round.LastStage && !round.Session.Has(MockEventKind.Answered, place)
                    ? Curveballs.AskForPrediction(round, place.Number)
                : [],
            "mark" when mock.FindPoint(place) is not null && MockGrades.IsValidGrade(move.Mark ?? "") =>
                round => [new(round.Session.Role, MockEventKind.Marked, $"{place} {move.Mark}")],
            "claim" when bank.Claims.FirstOrDefault(claim => claim.Id == move.Claim) is { } claim =>
                CreateCandidateHandler(
                    MockEventKind.Claimed, DesignClaimResult.Search(claim, move.ToSettings(claim.Scenario), cancel)),
            "repair" when CurveballFixAttempt.Of(mock, place) is { } repair => CreateCandidateHandler(
                MockEventKind.Repaired,
                repair with { Settings = repair.Broken.With(move.GetValues(repair.Choices)).Settings }),
            _ => null,
        };
    }

    private static Func<Round, NewMockEvent[]> CreateCandidateHandler(MockEventKind kind, object what) =>
        _ => [new(MockRole.Candidate, kind, $"{what}")];
}

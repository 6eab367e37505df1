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
        [AsParameters] RoomCommand command,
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

        var papers = await SaveAndLoadDocuments(documents, user, session, command, cancel);
        if (FindHandler(round, command, papers, bank, time, cancel) is not { } handler)
        {
            return MockRefusals.ToConflict(MockOutcome.WrongState);
        }

        var outcome = await sessions.Add(user, id, handler);
        if (outcome != MockOutcome.Succeeded)
        {
            // Without the page's script, the browser has navigated away from the message, so the refusal includes it.
            if (command.Act == "say" && context.Request.Headers["Sec-Fetch-Mode"] == "navigate")
            {
                return new RefusalResult(MockRefusals.Describe(outcome), command.Text);
            }

            return MockRefusals.ToConflict(outcome);
        }

        // The page's script shows the candidate's message first, and then requests a slow reply separately.
        var isFromScript = context.Request.Headers["Sec-Fetch-Mode"] == "cors";
        var defersReply = command.Act == "say" && turns.CanBeSlow && isFromScript;
        if (!defersReply)
        {
            await turns.TakeTurn(user, id, TimeSpan.Zero, cancel);
        }

        return TypedResults.LocalRedirect(command.Act == "end" ? GetUrlAfterEnd(session) : RoomEndpoints.GetUrl(id));
    }

    /// <summary>Redirects to the room if the interviewer said something. Otherwise, returns no content.</summary>
    public static async Task<IResult> TakeTurn(
        Guid id,
        [AsParameters] RoomCommand command,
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

        await SaveAndLoadDocuments(documents, user, session, command, cancel);
        if (session.IsEnded)
        {
            return TypedResults.LocalRedirect(RoomEndpoints.GetUrl(id));
        }

        var idle = TimeSpan.FromSeconds(FormText.ParseInt(command.Idle) ?? 0);
        var hasChanged = await turns.TakeTurn(user, id, idle, cancel);
        return hasChanged ? TypedResults.LocalRedirect(RoomEndpoints.GetUrl(id)) : TypedResults.NoContent();
    }

    /// <summary>Saves the results posted with the form, then returns the documents.</summary>
    private static async Task<IReadOnlyDictionary<MockDocument, DocumentText>> SaveAndLoadDocuments(
        MockDocuments documents, Guid user, MockSession session, RoomCommand command, CancellationToken cancel)
    {
        var papers = await documents.Load(session, cancel: cancel);
        var results = command.Results?.ReplaceLineEndings("\n");
        var storedResults = papers.GetValueOrDefault(MockDocument.Results)?.Text ?? "";
        if (session.IsEnded || results is null || results == storedResults)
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

    private static string GetUrlAfterEnd(MockSession session)
    {
        if (session is { Match: { } match, Role: MockRole.Interviewer })
        {
            return $"{MatchEndpoints.GetUrl(match)}/feedback";
        }

        return MockReportEndpoints.GetUrl(session.Id);
    }

    /// <summary>The handler for any of the room's buttons, or null if there's no such button.</summary>
    /// <param name="round">The design round, or null for a coding round.</param>
    private static Func<MockSession, IEnumerable<NewMockEvent>>? FindHandler(
        Round? round,
        RoomCommand command,
        IReadOnlyDictionary<MockDocument, DocumentText> documents,
        QuestionBank bank,
        TimeProvider time,
        CancellationToken cancel)
    {
        if (round is null)
        {
            var text = FormText.NormalizeLines(command.Text);
            return FindClockHandler(command.Act)
                ?? (session => CodingRound.Of(session, bank)!.CreateEvents(command.Act, text));
        }

        // A partner's script depends on the grades, not on the documents.
        var usedDocuments = round.Session.Role == MockRole.Candidate ? documents : null;
        var handler = FindScriptHandler(round, command, time)
            ?? FindAssistantHandler(command)
            ?? FindDesignHandler(round, command, bank, time, cancel);
        if (handler is null)
        {
            return FindClockHandler(command.Act);
        }

        return session => handler(Round.Of(bank, session, usedDocuments)!);
    }

    /// <summary>The handler for a button in a partner's script, or null for any other button.</summary>
    private static Func<Round, NewMockEvent[]>? FindScriptHandler(
        Round loadedRound, RoomCommand command, TimeProvider time) =>
        (loadedRound.Session.Role, command.Act) switch
        {
            (MockRole.Interviewer, "end") => InterviewerPrompter.Finish,
            (MockRole.Interviewer, "said" or "skip") when loadedRound.Session.IsStarted =>
                round => RecordScriptLine(round, command, time),
            _ => null,
        };

    private static NewMockEvent[] RecordScriptLine(Round round, RoomCommand command, TimeProvider time)
    {
        var elapsed = MockTimes.Compute(round.Session, time.GetUtcNow()).Total;
        var line = InterviewerPrompter.ListSuggestedLines(round, elapsed)
            .FirstOrDefault(suggested => suggested.Key == command.Place);
        if (line is null)
        {
            return [];
        }

        return command.Act == "said" ? line.Events : line.Skipped;
    }

    /// <summary>The handler for a button that only a round with an assistant has, or null for any other.</summary>
    private static Func<Round, NewMockEvent[]>? FindAssistantHandler(RoomCommand command) => command.Act switch
    {
        "share" => AssistantRound.Share,
        "curveball" when MockPlace.Read(command.Place ?? "") is { } place =>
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
        Round loadedRound, RoomCommand command, QuestionBank bank, TimeProvider time, CancellationToken cancel)
    {
        var mock = loadedRound.Mock;
        var place = MockPlace.Read(command.Place ?? "");
        return command.Act switch
        {
            "say" when FormText.NormalizeLines(command.Text) is { Length: > 0 } words =>
                round => ScriptedInterviewer.RecordMessage(round, words),
            "choose" => round => ScriptedInterviewer.ReplyToChoice(round, command.Intent),
            "option" when place is not null => round => CurveballChoice.Choose(round, place, command.Option ?? ""),
            "run-design" => FailedRuns.RecordAndAsk,
            "next" => round => RoundAgenda.AskNextQuestion(round, round.Stage),
            _ when RemarkButton.List(loadedRound).FirstOrDefault(button => button.Act == command.Act) is { } remark =>
                round => round.Session.IsAlone ? [new(MockRole.Candidate, MockEventKind.Said, remark.Message)] : [],
            "interrupt" => InterruptDive,
            "stage" when FormText.ParseInt(command.Stage) is { } stage && stage >= 0 && stage < mock.Stages.Length =>
                round => RoundAgenda.RequestStage(round, stage),
            "ask" when mock.FindPrompt(place) is not null => _ => [RoundAgenda.Ask(place!.Stage, place.Number)],
            "answer" when mock.FindPrompt(place) is not null => round => AnswerPrompt(round, place!),
            "mark" when mock.FindPoint(place) is not null && MockGrades.IsValidGrade(command.Mark ?? "") =>
                round => [new(round.Session.Role, MockEventKind.Marked, $"{place} {command.Mark}")],
            "claim" when bank.Claims.FirstOrDefault(claim => claim.Id == command.Claim) is { } claim =>
                CreateCandidateHandler(
                    MockEventKind.Claimed,
                    DesignClaimResult.Search(claim, command.ToSettings(claim.Scenario), time, cancel)),
            "repair" when CurveballFixAttempt.Of(mock, place) is { } repair => CreateCandidateHandler(
                MockEventKind.Repaired,
                repair with { Settings = repair.Broken.With(command.GetValues(repair.Choices)).Settings }),
            _ => null,
        };
    }

    private static NewMockEvent[] InterruptDive(Round round)
    {
        if (round.Stage != round.DiveStage || round.GetLines(CueKind.Curveball).Any())
        {
            return [];
        }

        return Curveballs.Throw(round);
    }

    private static NewMockEvent[] AnswerPrompt(Round round, MockPlace place)
    {
        if (!round.Session.IsAlone)
        {
            return [new(MockRole.Interviewer, MockEventKind.Answered, $"{place}")];
        }

        if (place.Stage != round.LastStage || round.Session.Has(MockEventKind.Answered, place))
        {
            return [];
        }

        return Curveballs.AskForPrediction(round, place.Number);
    }

    private static Func<Round, NewMockEvent[]> CreateCandidateHandler(MockEventKind kind, object content) =>
        _ => [new(MockRole.Candidate, kind, $"{content}")];
}

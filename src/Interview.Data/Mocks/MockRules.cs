using Interview.Mocks.Sessions;

namespace Interview.Data.Mocks;

/// <summary>The rules for which events are allowed in a mock interview, when, and from which role.</summary>
internal static class MockRules
{
    /// <summary>The maximum length of a message, in characters.</summary>
    public const int MaxMessageLength = 4000;

    /// <summary>The maximum length of a document, in characters: about 30,000 words.</summary>
    public const int MaxDocumentLength = 200_000;

    /// <summary>The maximum number of events in an interview.</summary>
    public const int MaxEvents = 2000;

    private const int MaxNameLength = 600;

    private const int MaxPositionLength = 10;

    /// <summary>The stage of a timed exercise in which the candidate writes the code.</summary>
    private const int CodingStage = 0;

    /// <summary>Returns the reason why an event can't be added to the session, or null if it can.</summary>
    public static MockRefusal? FindRefusal(MockSession session, MockEvent next)
    {
        if (session.Events.Length >= MaxEvents)
        {
            return new MockRefusal.TooManyEvents();
        }

        if (!HasValidText(next))
        {
            return new MockRefusal.InvalidText(MaxMessageLength);
        }

        if (session.FrozenReport is not null && next is not RolesSwapped)
        {
            return new MockRefusal.Ended();
        }

        if (!IsAllowedNow(session, next))
        {
            var canFollowEnd = next is PointGraded or ResultRecorded or CritiqueAdded or RolesSwapped;
            return session.IsEnded && !canFollowEnd ? new MockRefusal.Ended() : new MockRefusal.WrongState();
        }

        return IsAllowedForRole(session, next) ? null : new MockRefusal.WrongRole();
    }

    /// <summary>Determines whether a role can edit a document. Interviewers edit only their private notes.</summary>
    public static bool CanWrite(MockRole role, MockDocument document)
    {
        if (role == MockRole.Interviewer)
        {
            return document == MockDocument.Private;
        }

        return Enum.IsDefined(document) && document != MockDocument.Private;
    }

    /// <summary>Determines whether a role can read a document.</summary>
    public static bool CanRead(MockRole role, MockDocument document) =>
        document != MockDocument.Private || role == MockRole.Interviewer;

    /// <summary>Determines whether the viewer can see an event. A partner's grades are revealed at the end.</summary>
    public static bool CanSee(MockSession session, MockEvent mockEvent) =>
        mockEvent is not (PointGraded or UnreadableEvent { Kind: MockEventKind.Marked })
        || mockEvent.By == session.Role
        || session.IsEnded;

    /// <summary>Determines whether an event's stored text is within its limit, and can be read again.</summary>
    private static bool HasValidText(MockEvent next)
    {
        var stored = MockEventFormat.Write(next);
        var length = stored.Text.Length;
        return MockEventFormat.Parse(stored) switch
        {
            MockStarted started => started.GradingVersion is "" or MockSession.GradingVersion,
            ClockPaused or ClockResumed or MockEnded or StageStarted or RolesSwapped => true,
            PromptAsked or PromptAnswered => true,
            MessageSent message => length <= MaxMessageLength && !string.IsNullOrWhiteSpace(message.Text),
            RemarkMade or DrawingRan => length <= MaxMessageLength + MaxNameLength,
            RunPredicted => length <= MaxMessageLength + MaxPositionLength,
            PointGraded or FixChosen or ClaimTested => length <= MaxNameLength,
            CodeJudged or ResultRecorded or CritiqueAdded or StepsPlanned or StepRecorded =>
                length <= MaxDocumentLength,
            UnreadableEvent => false,
        };
    }

    private static bool IsAllowedNow(MockSession session, MockEvent next)
    {
        var isUnderWay = session is { IsStarted: true, IsEnded: false };
        return next switch
        {
            MockStarted => !session.IsStarted && (session.IsAlone || session.HasPartner),
            ClockPaused => isUnderWay && !session.IsPaused,
            ClockResumed => isUnderWay && session.IsPaused,
            MockEnded or StageStarted or PromptAsked or PromptAnswered or RemarkMade => isUnderWay,
            RunPredicted or ClaimTested or DrawingRan => isUnderWay,

            // Matched strangers can greet each other before the session starts.
            MessageSent => isUnderWay || session is { Match: not null, IsStarted: false },
            FixChosen fix => isUnderWay && session.WasAnswered(fix.Place),
            CodeJudged => isUnderWay
                && session.Stage == CodingStage
                && session.Events.OfType<CodeJudged>().Count() < TimedExercises.MaxAttempts,
            PointGraded => session.IsStarted && !session.HasSteps,
            CritiqueAdded => session is { IsEnded: true, Role: MockRole.Candidate },
            ResultRecorded => session is { IsAlone: true, IsEnded: true },
            RolesSwapped => session is { IsEnded: true, HasPartner: true, NextSession: null, Match: null },
            StepsPlanned => isUnderWay && session is { IsAlone: true, HasSteps: false },

            // Misses are redone after the end.
            StepRecorded => session.HasSteps,
            UnreadableEvent => false,
        };
    }

    /// <summary>
    /// Determines whether the sender's role may add an event. The interviewer controls the clock and the questions; a
    /// solo candidate controls both. Either participant can end the session, because the other may have left.
    /// </summary>
    private static bool IsAllowedForRole(MockSession session, MockEvent next)
    {
        var requiredRole = next switch
        {
            MessageSent or PointGraded or MockEnded or RolesSwapped or UnreadableEvent => next.By,
            ResultRecorded or CritiqueAdded or StepRecorded => next.By,
            RunPredicted or ClaimTested or FixChosen or CodeJudged => MockRole.Candidate,
            MockStarted or ClockPaused or ClockResumed or StageStarted or StepsPlanned => MockRole.Interviewer,
            PromptAsked or PromptAnswered or RemarkMade or DrawingRan => MockRole.Interviewer,
        };
        if (next.By != requiredRole)
        {
            return false;
        }

        var senderRole = next is DrawingRan ? MockRole.Candidate : requiredRole;
        return session.IsAlone || session.Role == senderRole;
    }
}

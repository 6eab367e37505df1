using System.Globalization;
using Interview.Data.Partners;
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

    /// <summary>Starts the remark that the app adds when the candidate runs their drawing.</summary>
    private const string DesignRunCue = "DesignRun:";

    /// <summary>Starts the text of a review event that holds an AI's critique.</summary>
    private const string ModelReviewTag = "model ";

    /// <summary>Returns the reason why an event can't be added to the session, or null if it can.</summary>
    public static MockOutcome? FindRefusal(MockSession session, NewMockEvent next)
    {
        if (session.Events.Length >= MaxEvents)
        {
            return MockOutcome.TooManyEvents;
        }

        if (!HasValidText(next))
        {
            return MockOutcome.InvalidText;
        }

        if (session.FrozenReport is not null && next.Kind != MockEventKind.Swapped)
        {
            return MockOutcome.Ended;
        }

        if (!IsAllowedNow(session, next))
        {
            var canFollowEnd = next.Kind is MockEventKind.Marked or MockEventKind.Reviewed or MockEventKind.Swapped;
            return session.IsEnded && !canFollowEnd ? MockOutcome.Ended : MockOutcome.WrongState;
        }

        return IsAllowedForRole(session, next) ? null : MockOutcome.WrongRole;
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
        mockEvent.Kind != MockEventKind.Marked
        || mockEvent.By == session.Role
        || session.IsEnded;

    private static bool HasValidText(NewMockEvent next) => next.Kind switch
    {
        MockEventKind.Started => next.Text is "" or MockSession.GradingVersion,
        MockEventKind.Said => next.Text.Length <= MaxMessageLength && !string.IsNullOrWhiteSpace(next.Text),
        MockEventKind.Remarked => next.Text.Length is > 0 and <= MaxMessageLength + MaxNameLength,
        MockEventKind.Stage => int.TryParse(next.Text, NumberStyles.None, CultureInfo.InvariantCulture, out _),
        MockEventKind.Asked or MockEventKind.Answered => MockPlace.Read(next.Text) is not null,
        MockEventKind.Predicted => next.Text.Length <= MaxMessageLength + MaxPositionLength && HasPosition(next.Text),
        MockEventKind.Marked or MockEventKind.Repaired => next.Text.Length <= MaxNameLength && HasPosition(next.Text),
        MockEventKind.Swapped => Guid.TryParse(next.Text, out _),
        MockEventKind.Paused => next.Text is "" or MatchSessions.AbsenceText,
        MockEventKind.Claimed => next.Text.Length is > 0 and <= MaxNameLength,
        MockEventKind.Judged or MockEventKind.Reviewed or MockEventKind.Planned or MockEventKind.Step =>
            next.Text.Length is > 0 and <= MaxDocumentLength,
        _ => next.Text.Length == 0,
    };

    /// <summary>Determines whether text consists of a <see cref="MockPlace"/>, a space, and more text.</summary>
    private static bool HasPosition(string text) =>
        text.Split(' ', 2) is [var place, var rest]
        && MockPlace.Read(place) is not null
        && !string.IsNullOrWhiteSpace(rest);

    private static bool IsAllowedNow(MockSession session, NewMockEvent next) => next.Kind switch
    {
        MockEventKind.Started => !session.IsStarted && (session.IsAlone || session.HasPartner),
        MockEventKind.Marked => session.IsStarted && !session.HasSteps,
        MockEventKind.Reviewed when next.Text.StartsWith(ModelReviewTag, StringComparison.Ordinal) =>
            session is { IsEnded: true, Role: MockRole.Candidate },
        MockEventKind.Reviewed => session is { IsAlone: true, IsEnded: true },
        MockEventKind.Swapped =>
            session is { IsEnded: true, HasPartner: true, NextSession: null, Match: null },

        MockEventKind.Planned => session is { IsAlone: true, IsStarted: true, IsEnded: false, HasSteps: false },

        // Misses are redone after the end.
        MockEventKind.Step => session.HasSteps,

        // Matched strangers can greet each other before the session starts.
        MockEventKind.Said when session is { Match: not null, IsStarted: false } => true,
        _ => session.IsStarted && !session.IsEnded && IsAllowedDuringSession(session, next),
    };

    private static bool IsAllowedDuringSession(MockSession session, NewMockEvent next) => next.Kind switch
    {
        MockEventKind.Judged => session.Stage == CodingStage
            && session.Events.Count(mockEvent => mockEvent.Kind == MockEventKind.Judged) < TimedExercises.MaxAttempts,
        MockEventKind.Paused => !session.IsPaused,
        MockEventKind.Resumed => session.IsPaused,
        MockEventKind.Repaired => session.Has(MockEventKind.Answered, MockPlace.Read(next.Text.Split(' ')[0])!),
        _ => true,
    };

    /// <summary>
    /// Determines whether the sender's role may add an event. The interviewer controls the clock and the questions; a
    /// solo candidate controls both. Either participant can end the session, because the other may have left.
    /// </summary>
    private static bool IsAllowedForRole(MockSession session, NewMockEvent next)
    {
        var requiredRole = next.Kind switch
        {
            MockEventKind.Said or MockEventKind.Marked or MockEventKind.Ended or MockEventKind.Swapped => next.By,
            MockEventKind.Reviewed or MockEventKind.Step => next.By,
            MockEventKind.Predicted or MockEventKind.Claimed or MockEventKind.Repaired or MockEventKind.Judged =>
                MockRole.Candidate,
            _ => MockRole.Interviewer,
        };
        if (next.By != requiredRole)
        {
            return false;
        }

        var isDesignRun = next.Kind == MockEventKind.Remarked
            && next.Text.StartsWith(DesignRunCue, StringComparison.Ordinal);
        var senderRole = isDesignRun ? MockRole.Candidate : requiredRole;
        return session.IsAlone || session.Role == senderRole;
    }
}

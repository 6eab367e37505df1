using Interview.Mocks.Rounds;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Conversation;

/// <summary>
/// The rule-based interviewer for solo rounds. It's stateless: what it says depends on the round's events, its
/// documents, and the clock.
/// </summary>
internal static class ScriptedInterviewer
{
    private const int MaxLinesPerMessage = 3;

    /// <summary>
    /// What the interviewer says now: a reply if the candidate is waiting for one, otherwise whatever is due.
    /// </summary>
    /// <param name="idle">The time since the candidate last typed, drew, or spoke.</param>
    public static NewMockEvent[] TakeTurn(Round round, DateTimeOffset now, TimeSpan idle)
    {
        if (round.Session is not { IsAlone: true, IsStarted: true, IsEnded: false })
        {
            return [];
        }

        if (round.IsAssistantLed)
        {
            return AssistantRound.TakeTurn(round);
        }

        var unanswered = round.Unanswered;
        if (unanswered.IsEmpty)
        {
            var times = MockTimes.Compute(round.Session, now);
            return times.IsRunning ? IdlePrompts.GetDue(round, times.Total, idle) : [];
        }

        var lastEvent = unanswered[^1].Event;
        if (lastEvent.Kind == MockEventKind.Repaired)
        {
            return Curveballs.ReplyToFix(round, lastEvent);
        }

        var text = string.Join('\n', unanswered.TakeLast(MaxLinesPerMessage).Select(line => line.Words));
        return Reply(round, new Utterance(text));
    }

    /// <summary>Records a message. In a solo round, one that names an open option also chooses it.</summary>
    public static NewMockEvent[] RecordMessage(Round round, string words)
    {
        var message = new NewMockEvent(round.Session.Role, MockEventKind.Said, words);
        if (!round.Session.IsAlone)
        {
            return [message];
        }

        if (Curveballs.FindPending(round) is { } run)
        {
            return [new(MockRole.Candidate, MockEventKind.Predicted, $"{run} {words}")];
        }

        if (CurveballChoice.Find(round) is { Kind: not ChoiceKind.AnotherFix } choice
            && TypedOption.Find(choice, new Utterance(words)) is { } label)
        {
            return [message, .. CurveballChoice.Choose(round, new MockPlace(round.LastStage, choice.Curveball), label)];
        }

        return [message];
    }

    /// <summary>Handles the candidate's choice of a "Do you mean …?" option, or of none.</summary>
    public static NewMockEvent[] ReplyToChoice(Round round, string? id)
    {
        var offered = QuestionResponder.ListSuggestions(round);
        if (offered.IsEmpty)
        {
            // The button was pressed in two tabs.
            return [];
        }

        var chosen = offered.FirstOrDefault(intent => intent.Id == id);
        if (chosen is null)
        {
            return [new(MockRole.Candidate, MockEventKind.Said, "Neither."), QuestionResponder.DeclineToAnswer(round)];
        }

        return
        [
            new(MockRole.Candidate, MockEventKind.Said, $"I mean {chosen.Means}."),
            QuestionResponder.GiveAnswers(round, [chosen], new Utterance($"I mean {chosen.Means}, please.")),
        ];
    }

    private static NewMockEvent[] Reply(Round round, Utterance message) =>
        RemarkResponder.ReplyTo(round, new Utterance(round.Unanswered[^1].Words))
            ?? QuestionResponder.ReplyTo(round, message)
            ?? RemarkResponder.ConfirmAnswer(round, message)
            ?? Curveballs.ReplyTo(round, message)
            ?? StatementResponder.ReplyTo(round, message);
}

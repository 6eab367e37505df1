using Interview.Mocks.Conversation;
using Interview.Mocks.Rounds;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Listening;

/// <summary>Builds a round with one message in its design stage, to measure what the interviewer hears.</summary>
internal static class SingleMessageRound
{
    private const int Minutes = 45;

    /// <summary>If the message is a question, the round includes its answer, which can meet a Clarify point.</summary>
    public static Round Create(QuestionBank bank, MockInterview mock, string message)
    {
        var now = DateTimeOffset.UnixEpoch;
        var session = new MockSession(
            Guid.Empty, mock.Slug, InterviewLevel.Senior, Minutes, MockRole.Candidate,
            InviteKey: null, HasPartner: false, ScheduledFor: null, now, ShareKey: null, Events: []);

        var round = Append(RoundAgenda.StartEvents);
        Append(RoundAgenda.BeginStage(round, round.DesignStage));
        round = Append([new NewMockEvent(MockRole.Candidate, MockEventKind.Said, message)]);
        return Append(QuestionResponder.ReplyTo(round, new Utterance(message)) ?? []);

        Round Append(NewMockEvent[] events)
        {
            foreach (var added in events)
            {
                var stored = new MockEvent(session.Events.Length + 1, now, added.By, added.Kind, added.Text);
                session = session with { Events = session.Events.Add(stored) };
            }

            return Round.Of(bank, session)!;
        }
    }
}

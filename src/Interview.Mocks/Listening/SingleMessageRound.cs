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
        Append(RoundAgenda.BeginStage(round.DesignStage));
        round = Append([new NewMockEvent(MockRole.Candidate, MockEventKind.Said, message)]);
        return Append(Answer(round.Script, new Utterance(message)));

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

    /// <summary>Answers the questions that end a message. Earlier ones are people thinking aloud.</summary>
    private static NewMockEvent[] Answer(MockScript script, Utterance message)
    {
        var questions = message.Sentences.Reverse().TakeWhile(QuestionPatterns.IsDirectQuestion).Reverse().ToList();
        var hasQuestionMark = questions.Count > 0 && questions[^1].Text.EndsWith('?');
        if (!hasQuestionMark && !questions.Exists(QuestionPatterns.AsksInterviewer))
        {
            return [];
        }

        var answers = script.Understand(string.Join(' ', questions.Select(question => question.Text))).Answers;
        var asksForFeedback = answers.Any(intent => intent.Id is "hint" or "confirm" or "summary");
        if (asksForFeedback || (answers.IsEmpty && !hasQuestionMark))
        {
            return [];
        }

        var cue = new Cue(CueKind.Answer, string.Join('+', answers.Select(intent => intent.Id)));
        return [cue.Say(string.Join(' ', answers.Select(intent => intent.Says)))];
    }
}

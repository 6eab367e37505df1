using Interview.Architecture.Tests;
using Interview.Mocks.Conversation;
using Interview.Mocks.Sessions;

namespace Interview.Mocks.Tests;

/// <summary>Tests the script's suggestions to a human interviewer.</summary>
public sealed class PrompterTests
{
    private static readonly DateTimeOffset Start = new(2027, 3, 1, 18, 0, 0, TimeSpan.Zero);

    private MockSession _session = Session("url-shortener", InterviewLevel.Senior);
    private int _minute;

    private MockState MockState => MockState.Of(ShippedContent.Bank, _session)!;

    private ScriptLine Next => InterviewerPrompter.ListSuggestedLines(MockState, TimeSpan.FromMinutes(_minute))[0];

    [Theory]
    [InlineData(InterviewLevel.Mid, false)]
    [InlineData(InterviewLevel.Senior, true)]
    [InlineData(InterviewLevel.Staff, false)]
    public void One_button_leads_through_every_mock_and_no_line_comes_twice(InterviewLevel level, bool skips)
    {
        foreach (var mock in ShippedContent.Bank.Mocks)
        {
            _session = Session(mock.Slug, level);
            var keys = new List<string>();
            while (!_session.IsEnded && keys.Count < 100)
            {
                var line = Next;
                Assert.False(string.IsNullOrWhiteSpace(line.Words), $"{mock.Slug} {line.Key}");
                Note(skips && line.IsOptional ? line.Skipped : line.Events);
                keys.Add(line.Key);
                Assert.True(
                    skips || !line.Cue.Asks || AnswerGuidance.Find(MockState) is not null, $"{mock.Slug} {line.Key}");
            }

            Assert.Distinct(keys);
            Assert.Equal((true, mock.Stages.Length - 1), (_session.IsEnded, _session.Stage));
        }
    }

    [Fact]
    public void The_time_comes_first_then_an_open_point_then_the_next_question()
    {
        Note(MockAgenda.BeginStage(1));
        Assert.Equal("How many links are created in a second, and how many are clicked?", Next.Words);
        Assert.StartsWith(
            "New links a second, on average: 50 to 100.",
            AnswerGuidance.Find(MockState)!.Answer,
            StringComparison.Ordinal);

        MarkMet("1.0");
        Assert.StartsWith("How long does a code need to be?", Next.Words, StringComparison.Ordinal);

        _minute = 10;
        Assert.Equal("Ten minutes. I'd like to see a drawing now.", Next.Words);

        Note(Next.Events);
        Assert.StartsWith("Draw the main parts.", Next.Words, StringComparison.Ordinal);

        _minute = 45;
        Assert.Equal("That's our time. Thanks, I enjoyed this.", Next.Words);
    }

    [Theory]
    [InlineData("So 75 writes/s and 4.5k reads/s", "How long does a code need to be?")]
    [InlineData("So 75 writes/s and 450k reads/s", "How many links are created in a second")]
    public void A_point_that_the_candidate_has_typed_is_not_asked_about(string message, string question)
    {
        Note([.. MockAgenda.BeginStage(1), new MessageSent(MockRole.Candidate, message)]);

        Assert.StartsWith(question, Next.Words, StringComparison.Ordinal);
    }

    [Fact]
    public void A_full_answer_gets_a_harder_question_and_a_stuck_candidate_an_easier_one()
    {
        Note([.. MockAgenda.BeginStage(3), MockAgenda.Ask(3, 0)]);
        Assert.Equal(CueKind.Point, Next.Cue.Move);
        Assert.Equal(MockState.Script.Dives[0].Easier, AnswerGuidance.Find(MockState)!.IfStuck);

        MarkMet("3.0");
        MarkMet("3.1");

        Assert.Equal(MockState.Script.Dives[0].Harder, Next.Words);
    }

    [Fact]
    public void In_a_match_what_was_not_heard_in_the_stages_so_far_counts_as_missed()
    {
        MarkMet("0.1");
        Assert.Single(InterviewerPrompter.Finish(MockState));

        _session = _session with { Match = Guid.NewGuid() };

        var stored = InterviewerPrompter.Finish(MockState).Select(MockEventFormat.Write);
        Assert.Equal(["0.0 missed", "0.2 missed", ""], stored.Select(other => other.Text));
    }

    private static MockSession Session(string mock, InterviewLevel level) => new(
        Guid.NewGuid(), mock, level, 45, MockRole.Interviewer, "key", HasPartner: true, null, Start, null,
        [.. MockAgenda.StartEvents.Select((one, number) => one with { Number = number, At = Start })]);

    private void MarkMet(string point) => Note([new PointGraded(MockRole.Interviewer, MockPlace.Read(point)!, true)]);

    private void Note(MockEvent[] events) => _session = events.Aggregate(_session, (session, one) => session with
    {
        Events = session.Events.Add(one with { Number = session.Events.Length, At = Start.AddMinutes(_minute) }),
    });
}

using Interview.Mocks.Rounds;
using Interview.Mocks.Solo;

namespace Interview.Mocks.Tests.Solo;

/// <summary>A round on the URL shortener as data format 7 stored it, up to the follow-up of its second dive.</summary>
public sealed class Format7RoundTests
{
    private const string Plan = """
        {"mode": "Alone", "isRepeat": false, "steps": [{"kind": "Design"}, {"kind": "Compare"}, {"kind": "Dive"},
          {"kind": "Dive", "index": 1}, {"kind": "Prediction"}, {"kind": "Fix"}]}
        """;

    private static readonly string[] Steps =
    [
        """{"type": "run", "step": "design-1", "fields": {}, "hash": "A", "outcome": "Fits", "summary": "Fits."}""",
        """{"type": "next", "step": "design-1", "checks": []}""",
        """{"type": "next", "step": "compare-1", "checks": [1]}""",
        """{"type": "answer", "step": "dive-1", "text": "A counter."}""",
        """{"type": "follow-up", "step": "dive-1", "text": "Why a counter?"}""",
        """{"type": "answer", "step": "dive-1", "text": "It never collides."}""",
        """{"type": "next", "step": "dive-1", "checks": [2]}""",
        """{"type": "answer", "step": "dive-2", "text": "A 302."}""",
    ];

    [Fact]
    public void It_can_be_finished_and_keeps_its_point_its_words_and_its_checks()
    {
        var played = new PlayedSolo();
        played.Stored.Session = played.Stored.Session with { Events = played.Stored.Session.Events[..1] };
        played.Stored.Add([new(MockRole.Interviewer, MockEventKind.Planned, Plan)]);
        played.Stored.Add([.. Steps.Select(text => new NewMockEvent(MockRole.Candidate, MockEventKind.Step, text))]);
        Assert.Equal(SpokenPhase.Check, new SpokenStep(played.Current).Phase);

        played.Finish(isRight: true);

        var transcript = SoloTranscript.List(played.Solo).ToList();
        Assert.Equal(("3 of 3", 2, 2), (played.Score, played.Result.Said, played.Result.SaidOutOf));
        Assert.Contains(("Why a counter?", "It never collides."), transcript);
        Assert.Contains(transcript, entry => entry.Answer.StartsWith("Staff: ", StringComparison.Ordinal));
        Assert.Contains(transcript, entry => entry.Answer.Contains("click event on a queue", StringComparison.Ordinal));
    }
}

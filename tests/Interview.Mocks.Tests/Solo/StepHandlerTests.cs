using Interview.Mocks.Sessions;
using Interview.Mocks.Solo;

namespace Interview.Mocks.Tests.Solo;

public sealed class StepHandlerTests
{
    private readonly PlayedSolo _played = new();

    [Fact]
    public void Any_command_that_is_sent_twice_is_stored_once()
    {
        var candidate = new SoloCandidate(isRight: false);
        _played.Stored.Write(MockDocument.Board, candidate.Draw(_played.Stored.MockState.Mock));
        while (_played.Solo.Current is { } state)
        {
            Assert.Null(_played.Send(candidate.Decide(state)));
            var count = _played.Stored.Session.Events.Length;

            Assert.Equal(StepRefusal.Stale, _played.Send(candidate.Decide(state)));
            Assert.Equal(count, _played.Stored.Session.Events.Length);
        }
    }

    [Fact]
    public void A_screen_from_before_the_end_does_not_answer_a_redo()
    {
        var old = _played.SkipTo("estimate-1").CreateCommand();
        _played.Press(StepAction.End);
        _played.Press(StepAction.Redo);

        Assert.Equal(StepRefusal.Stale, _played.Send(old));
    }

    [Theory]
    [InlineData("estimate-1")]
    [InlineData("prediction-1")]
    public void An_estimate_or_a_prediction_has_one_try(string step)
    {
        var state = _played.SkipTo(step).Current;
        _played.Send(new SoloCandidate(isRight: false).Decide(state));

        var again = new SoloCandidate(isRight: true).Decide(state) with { Version = _played.Current.Version };

        Assert.Equal(StepRefusal.Stale, _played.Send(again));
    }

    [Theory]
    [InlineData("11", "InRange")]
    [InlineData("11,000 GB", "InRange")]
    [InlineData("22B * 500 bytes", "InRange")]
    [InlineData("11 GB", "TooLow")]
    [InlineData("110", "TooHigh")]
    [InlineData("", "Skipped")]
    public void An_estimate_of_11_TB_is_graded_by_its_text(string text, string verdict)
    {
        var storage = _played.Stored.MockState.Script.Numbers.Single(number => number.Of == "storage");

        Assert.Equal(verdict, $"{GivenEstimate.Read(storage, text).Verdict}");
    }

    [Theory]
    [InlineData("lots")]
    [InlineData("-5")]
    [InlineData("1e999")]
    public void An_unreadable_estimate_uses_up_no_try(string text)
    {
        var command = _played.SkipTo("estimate-1").CreateCommand() with { Texts = ["70", text] };
        var handler = new StepHandler(_played.Solo, command);

        Assert.Empty(handler.Handle());
        Assert.Equal(StepRefusal.UnreadableEstimate, handler.Refusal);
    }

    [Fact]
    public void Only_one_of_the_offered_options_can_be_chosen()
    {
        var command = _played.SkipTo("fix-1").CreateCommand();

        Assert.All<int[]>([[], [-1], [4], [0, 1]], options =>
            Assert.Equal(StepRefusal.NoChoice, _played.Send(command with { Options = [.. options] })));
    }

    [Fact]
    public void Finishing_early_keeps_what_is_typed()
    {
        _played.Send(_played.SkipTo("dive-1").CreateCommand(StepAction.End) with { Texts = ["A counter."] });

        Assert.True(_played.Stored.Session.IsEnded);
        Assert.Equal([("How do you come up with a new code?", "A counter.")], SoloTranscript.List(_played.Solo));
    }

    [Theory]
    [InlineData(InterviewLevel.Mid, 2)]
    [InlineData(InterviewLevel.Senior, 3)]
    public void The_level_decides_the_deep_dives(InterviewLevel level, int dives) => Assert.Equal(
        dives, new PlayedSolo(new PlayedMock(level: level)).Solo.Plan.Steps.Count(step => step.Kind == StepKind.Dive));
}

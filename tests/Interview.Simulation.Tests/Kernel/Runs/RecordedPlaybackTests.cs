using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Kernel.Runs;

/// <summary>S1 sends to S2, which violates its invariant when the message arrives.</summary>
public sealed class RecordedPlaybackTests
{
    private readonly RecordedPlayback _run = Recorded();

    [Fact]
    public void Each_event_is_a_step_that_can_be_taken_and_taken_back()
    {
        Assert.Equal((0, 3), (_run.Step, _run.Length));
        Assert.Empty(_run.Trace.Events);

        Assert.True(_run.Forward());
        _run.Choose(0);
        Assert.Equal(2, _run.Trace.Events.Length);
        Assert.True(_run.Back());

        Assert.Equal("S1 sends.", Assert.Single(_run.Trace.Events).Text);
    }

    [Fact]
    public void Only_what_happened_next_can_happen_next()
    {
        Assert.Equal((0, "S1 sends."), (Assert.Single(_run.Options).Choice, _run.Options[0].Name));
        _run.GoTo(3);

        Assert.Empty(_run.Options);
        Assert.False(_run.Forward());
        Assert.Throws<ArgumentOutOfRangeException>(() => _run.Choose(0));
    }

    [Theory, InlineData(2, PropertyStanding.Open), InlineData(3, PropertyStanding.Broken)]
    public void A_promise_is_broken_from_the_step_on_that_broke_it(int step, PropertyStanding standing)
    {
        _run.GoTo(step);

        Assert.Equal(standing, _run.Properties[0].Standing);
    }

    [Fact]
    public void A_copy_of_it_goes_its_own_way()
    {
        var copy = _run.Fork(2);
        copy.Forward();

        Assert.Equal((0, 3), (_run.Step, copy.Step));
    }

    [Fact]
    public void Every_scenario_can_be_walked_through_to_the_run_that_it_shows() =>
        Assert.All(ScenarioCatalog.All, scenario =>
        {
            var run = scenario.Run(Settings.Read(scenario, "").Settings, 1);
            var playback = run.Recorded();
            Assert.Equal(run.Trace.Digest, playback.Trace.Digest);
            Assert.Equal(
                run.Verdicts.Select(verdict => verdict.Holds),
                playback.Properties.Select(property => property.Standing == PropertyStanding.Open));
        });

    private static RecordedPlayback Recorded()
    {
        var trace = new TraceBuilder([new Lane("S1", "sender"), new Lane("S2", "receiver")]);
        var sent = trace.Add(0, TraceEventKind.Send, "S1 sends.");
        trace.Receive(1, sent, "S2 receives.");
        trace.Add(1, TraceEventKind.Violation, "S2 breaks its promise.");
        return new(trace.Build(), new PropertyStatus(new("kept", PropertyKind.Always), PropertyStanding.Broken, 3));
    }
}

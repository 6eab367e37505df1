using Interview.Playback.Drawing;
using Interview.Simulation.Sandbox.Runs;
using Interview.Simulation.Scenarios.RaftElection;

namespace Interview.Playback.Narrators.Elections;

/// <summary>A part of a run of the sandbox's Raft cluster. Its clock is in milliseconds.</summary>
/// <param name="Plan">The run's inputs, with which the picture's script fetches more of it.</param>
internal sealed record RaftScene(RaftScene.Inputs Plan, RunSegment Stretch) : StageScene
{
    public override string Kind => "raft";

    public string LogCaption { get; } = RaftCluster.System.Cells;

    /// <summary>The server that the hint suggests crashing, if any.</summary>
    public int? Suggested { get; init; }

    public static RaftScene Create(SandboxPlan plan, RunSegment segment) =>
        new(new Inputs(plan.System.Id, plan.Servers, plan.Rule, plan.Seed, string.Join('_', plan.Acts)), segment)
        {
            Begin = segment.From,
            End = segment.Broken?.At ?? segment.Until,
        };

    /// <summary>The parameters of the sandbox's URL.</summary>
    internal sealed record Inputs(string System, int Servers, string Rule, int Seed, string Acts);
}

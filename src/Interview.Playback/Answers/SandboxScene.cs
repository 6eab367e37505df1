using Interview.Playback.Drawing;
using Interview.Questions.Runs;
using Interview.Simulation.Sandbox.Runs;

namespace Interview.Playback.Answers;

/// <summary>A question's run of the sandbox. Its clock is in milliseconds.</summary>
/// <param name="Acts">The faults and repairs, as the sandbox's scripts know them.</param>
internal sealed record SandboxScene(RunSegment Stretch, int Servers, IReadOnlyList<SandboxScene.Act> Acts) : StageScene
{
    public override string Kind => "sandbox";

    public required string LogCaption { get; init; }

    public static SandboxScene Create(SandboxSetup setup)
    {
        var plan = setup.CreatePlan();
        var segment = setup.Play();
        var acts = plan.Acts.Where(act => act.IsOnLink)
            .Select(act => new Act(act.AtMs, $"{(char)act.Kind}", act.Target, act.Other));
        return new SandboxScene(segment, plan.Servers, [.. acts])
        {
            LogCaption = plan.System.Cells,
            Begin = segment.From,
            End = segment.Until,
        };
    }

    /// <summary>A change of a link. A one-way cut drops what goes in the direction of <paramref name="To"/>.</summary>
    internal sealed record Act(int At, string Kind, int From, int To);
}

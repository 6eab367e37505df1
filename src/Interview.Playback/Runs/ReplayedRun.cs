using Interview.Simulation.Kernel.Runs;

namespace Interview.Playback.Runs;

/// <summary>A run that replays another run's steps for as long as they're possible.</summary>
/// <remarks>
/// Steps are matched by name, because different settings can offer more choices and shift their indexes.
/// </remarks>
internal sealed class ReplayedRun
{
    /// <summary>Replays one run's steps in another.</summary>
    /// <param name="leader">The run to copy. It's left at its last step.</param>
    /// <param name="follower">The run to replay the steps in, at its start.</param>
    /// <param name="names">The display names for the stage.</param>
    public ReplayedRun(IPlayback leader, IPlayback follower, RunRenamer names)
    {
        Playback = follower;
        for (var step = 0; step < leader.Length && Divergence is null; step++)
        {
            leader.GoTo(step);
            var taken = leader.Options.Single(option => option.Choice == leader.Choices[step]).Name;
            if (follower.Options.FirstOrDefault(option => option.Name == taken) is { } same)
            {
                follower.Choose(same.Choice);
            }
            else
            {
                Divergence = $"Step {step + 1}, “{names.FormatStep(taken)}”, isn't possible here.";
            }
        }

        leader.GoTo(leader.Length);
    }

    /// <summary>The replayed run, at its last step.</summary>
    public IPlayback Playback { get; }

    /// <summary>A sentence about the first step that couldn't be replayed, or null if all could.</summary>
    public string? Divergence { get; }
}

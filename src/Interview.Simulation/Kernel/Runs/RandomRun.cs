using Interview.Simulation.Kernel.Search;

namespace Interview.Simulation.Kernel.Runs;

/// <summary>Runs a system once, with a chooser picking each action.</summary>
internal static class RandomRun
{
    /// <summary>Runs a system until it ends or reaches a step limit.</summary>
    /// <typeparam name="TState">The state type.</typeparam>
    /// <typeparam name="TAction">The action type.</typeparam>
    /// <param name="system">
    /// The system. Unless it implements <see cref="IProcesses{TAction}"/>, all actions belong to process 0.
    /// </param>
    /// <param name="chooser">The strategy that picks each action, among those that have an effect.</param>
    /// <param name="maxSteps">The maximum number of steps; at least 0.</param>
    /// <returns>The run; shorter than <paramref name="maxSteps"/> if it came to an end.</returns>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="maxSteps"/> is negative.</exception>
    public static Path<TState, TAction> Of<TState, TAction>(
        ISystem<TState, TAction> system, IChooser chooser, int maxSteps)
        where TState : IEquatable<TState>
    {
        Required.Within(maxSteps, 0, int.MaxValue);
        var processes = system as IProcesses<TAction>;
        var steps = new Steps<TState, TAction>(system);
        var run = new PathBuilder<TState, TAction>(system, system.Initial);
        while (run.Length < maxSteps)
        {
            var possible = steps.From(run.Last).FindAll(step => step.HasEffect);
            if (possible.Count == 0)
            {
                break;
            }

            var candidates =
                possible.Select(step => new Candidate(step.Choice, processes?.ProcessOf(step.Action) ?? 0));
            var chosen = possible[chooser.Choose([.. candidates])];
            run.Add(chosen.Action, chosen.Choice, chosen.Next);
        }

        return run.Build();
    }
}

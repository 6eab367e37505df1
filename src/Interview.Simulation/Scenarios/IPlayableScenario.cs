using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios;

/// <summary>A scenario with a model that can be stepped through manually or searched exhaustively.</summary>
public interface IPlayableScenario : IScenario
{
    /// <summary>Creates the scenario's step-by-step model for the given settings.</summary>
    /// <param name="settings">The values of this scenario's parameters.</param>
    IModel Model(Settings settings);
}

using System.Collections.Immutable;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios;

/// <summary>
/// The results of running a scenario. The same settings and seed give the same results on every machine.
/// </summary>
/// <param name="Id">The ID that reproduces the run.</param>
/// <param name="Facts">The computed results, one for each definition and in the same order.</param>
/// <param name="Verdicts">One for each invariant, in the same order.</param>
/// <param name="Trace">An example execution: a failing one, if any exists under these settings.</param>
public sealed record ScenarioRun(
    RunId Id, ImmutableArray<Fact> Facts, ImmutableArray<InvariantVerdict> Verdicts, Trace Trace)
{
    /// <summary>A platform-independent hash of the run's trace, facts, and verdicts.</summary>
    public ulong Digest
    {
        get
        {
            var digest = new Fingerprint().Add(unchecked((long)Trace.Digest)).Add(Facts.Length);
            foreach (var fact in Facts)
            {
                digest.Add(fact.Definition.Name).Add(fact.Value.Text);
                digest.Add(fact.Sampled?.Hits ?? -1).Add(fact.Sampled?.Trials ?? -1);
            }

            foreach (var verdict in Verdicts)
            {
                digest.Add(verdict.Invariant.Name).Add(verdict.Holds ? 1 : 0).Add(verdict.Reason);
            }

            return digest.Value;
        }
    }

    /// <summary>What the scenario's model computed, typed for its narrator. It isn't part of the digest.</summary>
    public object? Result { get; init; }

    /// <summary>Returns the computed fact with the given name, or null if there is none.</summary>
    /// <param name="name">A name such as <c>overlap</c>.</param>
    public Fact? Find(string name) =>
        Facts.FirstOrDefault(fact => string.Equals(fact.Definition.Name, name, StringComparison.Ordinal));
}

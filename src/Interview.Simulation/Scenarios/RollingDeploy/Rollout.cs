using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.RollingDeploy;

/// <summary>Pods that serve customers while their code and their table change.</summary>
internal sealed class Rollout
{
    private readonly DeployVersion[] _pods;

    /// <summary>Initializes the rollout with the old version on every pod.</summary>
    /// <param name="pods">How many pods there are.</param>
    /// <param name="customers">How many customers there are.</param>
    public Rollout(int pods, int customers)
    {
        _pods = new DeployVersion[pods];
        Array.Fill(_pods, DeployVersion.Old);
        Table = new CustomerTable(customers);
    }

    public CustomerTable Table { get; }

    /// <summary>Runs every step of a migration plan.</summary>
    /// <param name="pods">How many pods there are.</param>
    /// <param name="customers">How many customers there are at the start.</param>
    /// <returns>The final state of the table.</returns>
    public static CustomerTable Run(ImmutableArray<string> plan, int pods, int customers)
    {
        var rollout = new Rollout(pods, customers);
        foreach (var step in plan)
        {
            var version = DeployVersion.Of(step);

            // A table change happens at once, while a deploy replaces one pod at a time.
            var parts = version is null ? 1 : pods;
            for (var part = 0; part < parts; part++)
            {
                if (version is null)
                {
                    rollout.Table.Change(step);
                }
                else
                {
                    rollout.Replace(part, version);
                }

                // Nothing happens after the last step.
                var isEndOfPlan = step == plan[^1] && part == parts - 1;
                if (!isEndOfPlan)
                {
                    rollout.Serve();
                }
            }
        }

        return rollout.Table;
    }

    /// <summary>Counts the pods that run a version.</summary>
    public int PodsWith(DeployVersion version) => _pods.Count(running => running == version);

    /// <summary>Replaces a pod.</summary>
    /// <param name="pod">The pod, counted from 0.</param>
    /// <param name="version">What it runs from now on.</param>
    public void Replace(int pod, DeployVersion version) => _pods[pod] = version;

    /// <summary>Has each pod sign up one customer, and then read all customers' phone numbers.</summary>
    public void Serve()
    {
        foreach (var version in _pods)
        {
            Table.SignUp(version);
        }

        // Pods with the same version read the same data.
        foreach (var version in _pods.Distinct())
        {
            Table.Show(version);
        }
    }
}

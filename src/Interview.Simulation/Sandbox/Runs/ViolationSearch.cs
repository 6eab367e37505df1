namespace Interview.Simulation.Sandbox.Runs;

/// <summary>Injects random faults until an invariant is violated, then removes every unnecessary fault.</summary>
/// <remarks>Its budget counts steps, not time, so the same settings always give the same answer.</remarks>
public static class ViolationSearch
{
    private const int MaxSteps = 1_500_000;
    private const int RunMs = 9_000;

    /// <summary>What each run costs from the budget, in addition to its own steps.</summary>
    private const int OverheadStepsPerRun = 50;

    /// <summary>How much longer a cut link stays cut than a crashed node stays down.</summary>
    private const int ExtraCutMs = 900;

    public static ViolationSearchResult Find(SandboxPlan settings, CancellationToken cancel)
    {
        var random = new SandboxRandom(1);
        var steps = 0;
        var tried = 0;
        while (steps < MaxSteps && !cancel.IsCancellationRequested)
        {
            tried++;
            var plan = CreateRandomPlan(settings with { Seed = tried }, random);
            var run = new SandboxRun(plan).RunUntil(RunMs);
            steps += run.Steps + OverheadStepsPerRun;
            if (run.Broken is not null)
            {
                plan = Shrink(plan);
                return new(tried, plan.Seed, string.Join('_', plan.Acts), new SandboxRun(plan).RunUntil(RunMs).Broken);
            }
        }

        return new(tried, 0, string.Empty, null);
    }

    /// <summary>One to four faults at about the same time: most bugs need faults that are close together.</summary>
    internal static SandboxPlan CreateRandomPlan(SandboxPlan plan, SandboxRandom random)
    {
        var acts = new List<SandboxAction>();
        var members = plan.Servers + plan.System.MoreMembers;
        var earliestMs = random.NextInclusive(800, 4000);
        var spreadMs = random.NextInclusive(0, 1) == 0 ? 150 : 2500;
        for (var left = random.NextInclusive(1, 4); left > 0; left--)
        {
            var at = earliestMs + random.NextInclusive(0, spreadMs);
            var node = random.NextInclusive(0, members - 1);
            var isBrief = random.NextInclusive(0, 1) == 0;
            var (shortestMs, longestMs) = isBrief ? (1, 20) : (300, 5000);
            var end = at + random.NextInclusive(shortestMs, longestMs);

            // Half of the faults are crashes, a quarter isolate the node, and a quarter cut one of its links.
            var kind = random.NextInclusive(0, 3);
            if (kind < 2)
            {
                acts.AddRange(
                    new SandboxAction(at, SandboxActionKind.Crash, node),
                    new SandboxAction(end, SandboxActionKind.Restart, node));
                continue;
            }

            var others = Enumerable.Range(0, members).Where(other => other != node).ToArray();
            var cutsOneLink = kind == 3;
            if (cutsOneLink)
            {
                others = [others[random.NextInclusive(0, others.Length - 1)]];
            }

            foreach (var other in others)
            {
                acts.Add(new(at, SandboxActionKind.Cut, node, other));
                acts.Add(new(end + ExtraCutMs, SandboxActionKind.Reconnect, node, other));
            }
        }

        return plan with { Acts = [.. acts.OrderBy(act => act.AtMs)] };
    }

    private static SandboxPlan Shrink(SandboxPlan plan)
    {
        var shorter = Enumerable.Range(0, plan.Acts.Length)
            .Select(index => plan with { Acts = plan.Acts.RemoveAt(index) })
            .FirstOrDefault(sandboxPlan => new SandboxRun(sandboxPlan).RunUntil(RunMs).Broken is not null);
        return shorter is null ? plan : Shrink(shorter);
    }
}

/// <summary>How many runs were tried, and the one that violates an invariant, if any.</summary>
public sealed record ViolationSearchResult(int Tried, int Seed, string Acts, SandboxViolation? Broken);

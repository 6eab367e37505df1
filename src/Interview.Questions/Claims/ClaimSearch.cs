using System.Collections.Immutable;
using Interview.Simulation.Scenarios;

namespace Interview.Questions.Claims;

/// <summary>The result of searching for a counterexample to a claim.</summary>
/// <param name="Counterexample">The mildest run that breaks it; null if none was found.</param>
/// <param name="Tried">The number of runs checked.</param>
/// <param name="IsWhole">Whether the search was exhaustive, so that no counterexample means the claim holds.</param>
public sealed record ClaimSearch(Counterexample? Counterexample, int Tried, bool IsWhole)
{
    /// <summary>Any seed will do: no verdict depends on it.</summary>
    private const ulong Seed = 1;

    /// <summary>Searches for a counterexample to a claim, trying the mildest conditions first.</summary>
    /// <param name="design">What the candidate states, as settings of the claim's scenario.</param>
    /// <param name="budget">
    /// The maximum number of runs, at least 0. <see cref="Claim.MaxRuns"/> is always enough.
    /// </param>
    /// <param name="cancel">Stops the search as if the budget were exhausted.</param>
    /// <returns>The search result, which is deterministic.</returns>
    public static ClaimSearch Break(Claim claim, Settings design, int budget, CancellationToken cancel)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(budget);
        var tried = 0;
        foreach (var settings in ListVariants(claim, design))
        {
            if (tried == budget || cancel.IsCancellationRequested)
            {
                return new ClaimSearch(Counterexample: null, tried, IsWhole: false);
            }

            tried++;
            if (FindViolation(claim, settings) is { } verdict)
            {
                var address = $"{claim.Scenario.Id}?{settings.Query}";
                return new ClaimSearch(new Counterexample(address, settings, verdict), tried, IsWhole: false);
            }
        }

        return new ClaimSearch(Counterexample: null, tried, IsWhole: true);
    }

    private static InvariantVerdict? FindViolation(Claim claim, Settings settings) =>
        claim.Scenario.Run(settings, Seed).Verdicts.FirstOrDefault(
            verdict => !verdict.Holds && (claim.Invariant is null || verdict.Invariant == claim.Invariant));

    /// <summary>Returns the design with every valid combination of the varied settings.</summary>
    private static IEnumerable<Settings> ListVariants(Claim claim, Settings design)
    {
        IEnumerable<Variation> variations = [new Variation([], Changes: 0)];
        foreach (var setting in claim.Varied)
        {
            variations = variations.SelectMany(variation => variation.With(setting));
        }

        return variations
            .OrderBy(variation => variation.Changes)
            .Select(variation => design.With(variation.Values))
            .Where(reading => reading.Notices.IsEmpty)
            .Select(reading => reading.Settings);
    }

    /// <summary>Values of the settings that vary, and how many of them are not the mildest.</summary>
    private sealed record Variation(ImmutableArray<KeyValuePair<string, string>> Values, int Changes)
    {
        public IEnumerable<Variation> With(VariedSetting setting)
        {
            foreach (var (index, value) in setting.Values.Index())
            {
                var isMildest = index == 0;
                var values = Values.Add(KeyValuePair.Create(setting.Name, value));
                yield return new Variation(values, isMildest ? Changes : Changes + 1);
            }
        }
    }
}

/// <summary>A run that breaks a claim.</summary>
/// <param name="Address">The scenario with every setting, such as <c>quorum?n=3&amp;w=1&amp;r=1&amp;…</c>.</param>
/// <param name="Settings">The same settings.</param>
/// <param name="Verdict">The violated invariant and the reason.</param>
public sealed record Counterexample(string Address, Settings Settings, InvariantVerdict Verdict);

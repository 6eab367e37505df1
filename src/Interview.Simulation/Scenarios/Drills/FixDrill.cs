using System.Collections.Immutable;
using System.Numerics;

namespace Interview.Simulation.Scenarios.Drills;

/// <summary>
/// An exercise in choosing the fewest mitigations that make invariants hold while the system still does its job.
/// </summary>
public sealed class FixDrill
{
    /// <summary>The maximum number of mitigations to offer. It's limited because every subset is tried.</summary>
    public const int MostOffered = 12;

    // Verdicts and facts are the same for every seed.
    private const ulong Seed = 1;

    private readonly ImmutableArray<string> _required;
    private readonly Lazy<ImmutableArray<ImmutableArray<int>>> _fewest;

    /// <summary>Initializes a drill that offers mitigations for a failing configuration.</summary>
    /// <param name="settings">The initial settings, which the learner must fix.</param>
    /// <param name="offered">The mitigations to choose from. Each is a change of settings.</param>
    /// <param name="keeps">The names of the invariants that have to hold; empty for all.</param>
    /// <param name="still">The conditions that a solution must meet in addition to the invariants.</param>
    /// <exception cref="ArgumentException">
    /// There are too many mitigations or none, a mitigation is invalid, or an invariant doesn't exist.
    /// </exception>
    public FixDrill(
        IScenario scenario,
        Settings settings,
        ImmutableArray<Mitigation> offered,
        ImmutableArray<string> keeps,
        ImmutableArray<FactCondition> still)
    {
        Scenario = scenario;
        Settings = settings;
        Offered = offered;
        Still = still;
        _required = keeps.IsEmpty ? [.. scenario.Invariants.Select(invariant => invariant.Name)] : keeps;
        if (offered.Length is 0 or > MostOffered)
        {
            throw new ArgumentException($"Offer 1 to {MostOffered} mitigations.", nameof(offered));
        }

        var unknown = _required.FirstOrDefault(
            name => !scenario.Invariants.Any(invariant => AreEqual(invariant.Name, name)));
        if (unknown is not null)
        {
            throw new ArgumentException($"{scenario.Id} has no invariant \"{unknown}\".", nameof(keeps));
        }

        for (var i = 0; i < offered.Length; i++)
        {
            if (Refuse([i]) is { } reason)
            {
                throw new ArgumentException($"\"{offered[i].Change}\": {reason}", nameof(offered));
            }
        }

        _fewest = new Lazy<ImmutableArray<ImmutableArray<int>>>(FindFewest);
    }

    /// <summary>The scenario that the drill uses.</summary>
    public IScenario Scenario { get; }

    /// <summary>The initial settings, which the learner must fix.</summary>
    public Settings Settings { get; }

    /// <summary>The mitigations to choose from. Each is a change of settings.</summary>
    public ImmutableArray<Mitigation> Offered { get; }

    /// <summary>The invariants that have to hold.</summary>
    public ImmutableArray<Invariant> Keeps =>
        [.. Scenario.Invariants.Where(invariant => _required.Contains(invariant.Name, StringComparer.Ordinal))];

    /// <summary>The conditions that a solution must meet in addition to the invariants.</summary>
    public ImmutableArray<FactCondition> Still { get; }

    /// <summary>
    /// All smallest sets of mitigations that solve the drill, as ascending indexes into <see cref="Offered"/>, or empty
    /// if there is no solution. Computed on first access.
    /// </summary>
    public ImmutableArray<ImmutableArray<int>> Fewest => _fewest.Value;

    /// <summary>Returns a message that explains why a set of mitigations can't be applied, or null if it can.</summary>
    /// <param name="set">Indexes into <see cref="Offered"/>.</param>
    public string? Refuse(ImmutableArray<int> set)
    {
        var changes = Changes(set);
        var changesBySetting = changes.GroupBy(pair => pair.Key, StringComparer.Ordinal);
        var conflict = changesBySetting.FirstOrDefault(group => group.Skip(1).Any());
        if (conflict is not null)
        {
            return $"Two of these conflict: both set {GetLabel(conflict.Key)}.";
        }

        return Settings.With(changes).Notices.FirstOrDefault();
    }

    /// <summary>Grades a set of mitigations on whether it solves the drill and is as small as possible.</summary>
    /// <param name="set">Indexes into <see cref="Offered"/> for which <see cref="Refuse"/> returns null.</param>
    /// <exception cref="ArgumentException">The set can't be applied.</exception>
    public FixJudgement Judge(ImmutableArray<int> set)
    {
        if (Refuse(set) is { } reason)
        {
            throw new ArgumentException(reason, nameof(set));
        }

        var judgement = Outcome(set);
        if (!judgement.Solves)
        {
            return judgement;
        }

        var fewestCount = Fewest.IsEmpty ? 0 : Fewest[0].Length;
        return judgement with { IsFewest = set.Length == fewestCount };
    }

    private FixJudgement Outcome(ImmutableArray<int> set)
    {
        var settings = Settings.With(Changes(set)).Settings;
        var run = Scenario.Run(settings, Seed);
        var broken = run.Verdicts.Where(
            verdict => !verdict.Holds && _required.Contains(verdict.Invariant.Name, StringComparer.Ordinal));
        var unmet = Still
            .Where(condition => !condition.IsMetBy(run))
            .Select(condition => (condition, run.Find(condition.Fact.Name)!.Value));
        return new FixJudgement(settings, [.. broken], [.. unmet], IsFewest: false);
    }

    private ImmutableArray<ImmutableArray<int>> FindFewest()
    {
        // Each subset of the mitigations is a bit mask, so its size is the number of bits that are set.
        var masksBySize = Enumerable.Range(0, 1 << Offered.Length)
            .GroupBy(mask => BitOperations.PopCount((uint)mask))
            .OrderBy(masks => masks.Key);
        foreach (var masks in masksBySize)
        {
            ImmutableArray<ImmutableArray<int>> solutions =
            [
                .. masks.Select(ToIndexes).Where(set => Refuse(set) is null && Outcome(set).Solves),
            ];
            if (!solutions.IsEmpty)
            {
                return solutions;
            }
        }

        return [];
    }

    private ImmutableArray<int> ToIndexes(int mask) =>
        [.. Enumerable.Range(0, Offered.Length).Where(index => (mask & (1 << index)) != 0)];

    private ImmutableArray<KeyValuePair<string, string>> Changes(ImmutableArray<int> set) =>
        [.. set.SelectMany(index => Offered[index].Pairs)];

    private string GetLabel(string name) =>
        Scenario.Parameters.FirstOrDefault(parameter => AreEqual(parameter.Name, name))?.Label ?? name;

    private static bool AreEqual(string left, string right) => string.Equals(left, right, StringComparison.Ordinal);
}

/// <summary>A change of settings that the learner can apply to fix a scenario.</summary>
/// <param name="Change">The settings to change, as a query string such as <c>fencing=on</c>.</param>
public sealed record Mitigation(string Change)
{
    /// <summary>The names and values of the changed settings.</summary>
    internal IEnumerable<KeyValuePair<string, string>> Pairs => Change
        .Split('&', StringSplitOptions.RemoveEmptyEntries)
        .Select(pair => pair.Split('=', 2))
        .Select(pair => KeyValuePair.Create(pair[0], pair.Length > 1 ? pair[1] : string.Empty));
}

/// <summary>The result of grading a set of mitigations.</summary>
/// <param name="Settings">The settings with all chosen mitigations applied.</param>
/// <param name="Broken">The required invariants that are violated.</param>
/// <param name="Unmet">The conditions that aren't met, each with the fact's actual value.</param>
/// <param name="IsFewest">Whether the set solves the drill, and no smaller set does.</param>
public sealed record FixJudgement(
    Settings Settings,
    ImmutableArray<InvariantVerdict> Broken,
    ImmutableArray<(FactCondition Condition, FactValue Value)> Unmet,
    bool IsFewest)
{
    /// <summary>Whether all required invariants hold and all additional conditions are met.</summary>
    public bool Solves => Broken.IsEmpty && Unmet.IsEmpty;
}

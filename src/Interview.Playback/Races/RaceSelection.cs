using System.Text.RegularExpressions;
using Interview.Playback.Runs;
using Interview.Simulation;
using Interview.Simulation.Races;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.RowLockReaders;

namespace Interview.Playback.Races;

/// <summary>What a race widget shows, as in <c>selected=ABAB-3</c>. A is the first client, whatever its name.</summary>
/// <param name="Order">The client that sends each step. Empty for the order that the widget opens on.</param>
/// <param name="Step">How many steps have been played, or null to show the result.</param>
public sealed partial record RaceSelection(Sequence<int> Order, int? Step = null)
{
    private const int MaxTurns = 400;

    /// <summary>Parses a value from a URL, ignoring whatever is invalid.</summary>
    public static RaceSelection Parse(string text)
    {
        var parts = text.ToUpperInvariant().Split('-', 2);
        return new RaceSelection(
            [.. parts[0].Where(letter => letter is >= 'A' and <= 'D').Take(MaxTurns).Select(letter => letter - 'A')],
            ScenarioPageUrl.ParseNumber(parts.ElementAtOrDefault(1)));
    }

    /// <summary>Selects an order whose own ending shows what a question asks. Empty for the usual order.</summary>
    /// <param name="formulas">
    /// Formulas such as <c>100 - most_lost</c>, or headlines with formulas in braces. The first fact in them decides.
    /// </param>
    public static string FindWitness(ScenarioRun run, params IEnumerable<string?> formulas)
    {
        if (run.Result is not RaceWitnesses witnesses)
        {
            return "";
        }

        var names = formulas.OfType<string>()
            .SelectMany(formula => NameRegex().Matches(ProseRegex().Replace(formula, " ")))
            .Select(name => name.Value.Replace('_', '-'));
        var order = witnesses.Find(names);
        return order == witnesses.Example ? "" : new RaceSelection(order).ToString();
    }

    /// <summary>In <c>row-lock-readers</c>, the start times decide the order, so choosing an order sets them.</summary>
    internal static (Settings Settings, string Selection) Normalize(
        IScenario scenario, Settings settings, string selection)
    {
        if (scenario is not RowLockReadersScenario || Parse(selection) is not { Order.Count: > 0 } chosen)
        {
            return (settings, selection);
        }

        return (RowLockProgram.SetStartTimes(settings, chosen.Order), $"{chosen with { Order = [] }}");
    }

    internal static char GetLetter(int client) => (char)('A' + client);

    public override string ToString()
    {
        var letters = string.Concat(Order.Select(GetLetter));
        return Step is null ? letters : $"{letters}-{Step}";
    }

    /// <summary>A headline's text before, between, and after its formulas.</summary>
    [GeneratedRegex(@"(?:^|\})[^{}]*\{|\}[^{}]*$", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex ProseRegex();

    [GeneratedRegex(@"'[^']*'|\w+", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex NameRegex();
}

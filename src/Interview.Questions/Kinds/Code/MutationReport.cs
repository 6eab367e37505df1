using Interview.Judge;
using Interview.Judge.Mutation;

namespace Interview.Questions.Kinds.Code;

/// <summary>How well an exercise's check catches small changes to its model solution.</summary>
/// <param name="Killed">How many mutants fail.</param>
/// <param name="Undecided">How many get no verdict, as with an endless loop.</param>
/// <param name="Equivalent">The number of mutants that pass and are listed as equivalent.</param>
/// <param name="Survivors">The mutants that pass and aren't listed with a reason.</param>
/// <param name="StaleEntries">The exercise's entries that match no mutant that holds.</param>
public sealed record MutationReport(
    int Killed, int Undecided, int Equivalent, IReadOnlyList<string> Survivors, IReadOnlyList<string> StaleEntries)
{
    public static MutationReport Create(CodeQuestion exercise, CancellationToken cancel = default)
    {
        var mutants = MutantGenerator.Generate(exercise.Solutions[0].Code)
            .ToLookup(mutant => exercise.Judge(mutant.Code, cancel).Verdict, mutant => mutant.Description);
        var passing = mutants[Verdict.Holds].ToList();
        var survivors = passing.FindAll(mutant => !exercise.EquivalentMutants.Any(entry => Explains(entry, mutant)));
        var killed = mutants[Verdict.Broken].Concat(mutants[Verdict.Stuck]).Concat(mutants[Verdict.TooStrict]);
        var stale = exercise.EquivalentMutants.Where(entry => !passing.Exists(mutant => Explains(entry, mutant)));
        return new MutationReport(
            Killed: killed.Count(),
            Undecided: mutants[Verdict.Unknown].Count(),
            Equivalent: passing.Count - survivors.Count,
            Survivors: survivors,
            StaleEntries: [.. stale]);
    }

    /// <summary>An entry is the mutant's description, followed by a reason.</summary>
    private static bool Explains(string entry, string mutant) =>
        Normalize(entry).StartsWith($"{Normalize(mutant)} ", StringComparison.Ordinal);

    private static string Normalize(string text) => string.Join(
        ' ',
        text.Replace("`", "", StringComparison.Ordinal).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
}

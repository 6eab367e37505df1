using System.Globalization;
using Interview.Questions.Checking;

namespace Interview.Cli;

/// <summary>Prints how many points above chance each test-wise guessing strategy scores.</summary>
internal static class GuesserTable
{
    /// <summary>Writes a row for each guesser, and a column for all questions and for each kind.</summary>
    public static void Write(TextWriter output, IReadOnlyCollection<GuesserResult> results, bool asJson)
    {
        if (asJson)
        {
            BankOptions.WriteJson(output, results);
            return;
        }

        var columns = results.GroupBy(result => result.Kind, StringComparer.Ordinal).ToArray();
        WriteRow(
            output, "points over chance", columns.Select(kind => $"{kind.Key ?? "all"} ({kind.First().Questions})"));
        foreach (var guesser in results.GroupBy(result => result.Guesser, StringComparer.Ordinal))
        {
            WriteRow(output, guesser.Key, guesser.Select(result =>
                (result.Gain * 100).ToString("+0.0;-0.0;0.0", CultureInfo.InvariantCulture)));
        }
    }

    /// <summary>Writes a row for each cue, and says which ones rule options out.</summary>
    public static void WriteCues(TextWriter output, IEnumerable<CueResult> cues)
    {
        output.WriteLine();
        WriteRow(output, "where options differ", ["questions", "cue is on the key", "expected by chance"]);
        foreach (var cue in cues)
        {
            string[] verdict = cue switch
            {
                { RulesOut: true } => ["RULES THEM OUT"],
                { RulesOutOthers: true } => ["RULES OTHERS OUT"],
                _ => [],
            };
            WriteRow(
                output, cue.Cue, [$"{cue.Questions}", $"{cue.Keys}", $"{Math.Round(cue.ExpectedKeys)}", .. verdict]);
        }
    }

    private static void WriteRow(TextWriter output, string name, IEnumerable<string> cells) =>
        output.WriteLine($"{name,-22}{string.Concat(cells.Select(cell => $"{cell,22}"))}");
}

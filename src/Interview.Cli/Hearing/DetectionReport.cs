using System.Text.Json;

namespace Interview.Cli.Hearing;

/// <summary>Prints each misclassified passage, followed by the totals.</summary>
internal sealed class DetectionReport(string path, List<DetectionResult> results)
{
    private int Made => results.Count(result => result.Passage.MakesPoint);

    private int Heard => results.Count(result => result.Passage.MakesPoint && result.IsHeard);

    private int Unmade => results.Count - Made;

    private int Misheard => results.Count(result => !result.Passage.MakesPoint && result.IsHeard);

    private IEnumerable<LabeledPassage> MisclassifiedPassages =>
        results.Where(result => result.IsHeard != result.Passage.MakesPoint).Select(result => result.Passage);

    public void WriteText(TextWriter output)
    {
        foreach (var row in MisclassifiedPassages)
        {
            var text = row.Text.ReplaceLineEndings(" ");
            output.WriteLine($"{path}:{row.Line}: {GetOutcome(row)}: {text} ({row.Mock.Slug}: {row.Point.Text})");
        }

        output.WriteLine($"Points made: {Made}, heard: {Heard}");
        output.WriteLine($"Points not made: {Unmade}, misheard: {Misheard}");
        output.WriteLine($"Recall: {FormatPercent(Heard, Made)}, precision: {FormatPercent(Heard, Heard + Misheard)}");
    }

    public void WriteJson(TextWriter output)
    {
        foreach (var row in MisclassifiedPassages)
        {
            output.WriteLine(JsonSerializer.Serialize(new
            {
                path,
                line = row.Line,
                mock = row.Mock.Slug,
                point = row.Point.Text,
                said = row.Text,
                outcome = GetOutcome(row),
            }));
        }

        output.WriteLine($"{{\"made\": {Made}, \"heard\": {Heard}, \"unmade\": {Unmade}, \"misheard\": {Misheard}}}");
    }

    private static string GetOutcome(LabeledPassage error) => error.MakesPoint ? "missed" : "misheard";

    private static string FormatPercent(int count, int total) =>
        total == 0 ? "n/a" : $"{(int)Math.Round(100.0 * count / total)}%";
}

/// <summary>A labeled passage, and whether its rubric point was detected.</summary>
internal sealed record DetectionResult(LabeledPassage Passage, bool IsHeard);

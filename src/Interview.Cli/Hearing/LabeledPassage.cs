using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Questions.Scripts;

namespace Interview.Cli.Hearing;

/// <summary>A row of a hearing table: a candidate's words, and whether they make a rubric point.</summary>
internal sealed record LabeledPassage(int Line, MockInterview Mock, RubricPoint Point, string Text, bool MakesPoint)
{
    /// <summary>Reads a table with the columns mock, point, said, and makes.</summary>
    /// <exception cref="FormatException">It can't be read; the message names the line and the cause.</exception>
    public static List<LabeledPassage> ReadTable(QuestionBank bank, string path) =>
        SavedTable.Read(path, "mock", "point", "said", "makes")
            .ConvertAll(row => Parse(bank, row, $"{path}:{row.Line}"));

    private static LabeledPassage Parse(QuestionBank bank, TableRow row, string location)
    {
        var slug = row.Cells["mock"];
        var mock = bank.Mocks.FirstOrDefault(mock => mock.Slug.Equals(slug, StringComparison.OrdinalIgnoreCase))
            ?? throw new FormatException($"{location}: There is no mock \"{slug}\".");
        var point = FindPoint(bank.Scripts.GetScript(mock), row.Cells["point"], location);
        var makesPoint = row.Cells["makes"].ToLowerInvariant() switch
        {
            "yes" or "y" or "true" or "1" => true,
            "no" or "n" or "false" or "0" => false,
            var value => throw new FormatException($"{location}: Write yes or no under \"makes\", not \"{value}\"."),
        };
        return new LabeledPassage(row.Line, mock, point, row.Cells["said"], makesPoint);
    }

    /// <summary>Ignores case and punctuation, which spreadsheets and word processors change.</summary>
    private static RubricPoint FindPoint(MockScript script, string text, string location)
    {
        var words = Stems.SplitWords(text);
        if (script.Points.FirstOrDefault(point => Stems.SplitWords(point.Text).SequenceEqual(words)) is { } match)
        {
            return match;
        }

        var closest = script.Points
            .MaxBy(point => Stems.SplitWords(point.Text).Intersect(words, StringComparer.Ordinal).Count());
        throw new FormatException(
            $"{location}: The mock's rubric has no point \"{text}\". The closest is: {closest?.Text}");
    }
}

using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using Interview.Judge;
using Interview.Questions.Kinds.Code;

namespace Interview.Cli.Judging;

/// <summary>Writes a judgment as text or JSON.</summary>
/// <param name="path">The file that was judged.</param>
internal sealed class JudgmentText(TextWriter output, string path)
{
    /// <summary>The width of a step's number and the gaps around its place, plus two spaces of indentation.</summary>
    private const int NoteIndent = 10;

    // The output goes to a file or a terminal, not into a page.
    private static readonly JsonSerializerOptions Json =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Writes the judgment as one line of JSON.</summary>
    public void WriteJson(Judgment judgment) => output.WriteLine(
        $"{{\"verdict\": \"{judgment.Verdict.Word()}\", \"states\": {judgment.States}, "
        + $"\"steps\": {judgment.Run.Length}, \"message\": {JsonSerializer.Serialize(judgment.Message, Json)}}}");

    /// <summary>Writes the verdict, its reason, and the trace.</summary>
    public void Write(Judgment judgment, CodeMistake? mistake)
    {
        output.WriteLine($"{path}: {judgment.Verdict.Word()}");
        if (judgment.Message.Length > 0)
        {
            output.WriteLine(judgment.Message);
        }

        if (judgment.Advice.Length > 0)
        {
            output.WriteLine(judgment.Advice);
        }

        WriteRun(judgment);
        if (mistake is not null)
        {
            output.WriteLine();
            output.WriteLine($"A common mistake: {mistake.Title}. {mistake.Text.Plain.ReplaceLineEndings(" ")}");
        }

        if (judgment.Verdict is Verdict.Holds or Verdict.TooStrict or Verdict.Unknown)
        {
            var tried = judgment.Tried.Length > 0 ? $"The check: {judgment.Tried.ReplaceLineEndings(" ")} " : "";
            output.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{tried}States seen: {judgment.States:N0}."));
        }

        if (judgment.Verdict == Verdict.Holds)
        {
            output.WriteLine("No bug found in these cases, in any interleaving.");
            output.WriteLine("Not tried: other inputs and sequences of calls, larger sizes, and starvation.");
        }
    }

    private void WriteRun(Judgment judgment)
    {
        if (judgment.Run.IsEmpty)
        {
            return;
        }

        output.WriteLine();
        output.WriteLine(judgment.RunIsShortest ? "A shortest run:" : "A run:");
        var width = judgment.Run.Max(step => FormatPlace(step.Place).Length);
        foreach (var (index, step) in judgment.Run.Index())
        {
            output.WriteLine($"{index + 1,4}  {FormatPlace(step.Place).PadRight(width)}  {step.Told}");

            // The first and the last step show all values, and the others only what has changed.
            var showsAll = index == 0 || index == judgment.Run.Length - 1;
            var notes = step.Said.Where(comment => comment != judgment.Message)
                .Append(FormatFields("locals", step.Locals.Where(field => showsAll || field.Changed)))
                .Append(FormatFields("state", step.Fields.Where(field => showsAll || field.Changed)));
            foreach (var note in notes.Where(note => note.Length > 0))
            {
                output.WriteLine($"{new string(' ', width + NoteIndent)}{note}");
            }
        }
    }

    private static string FormatFields(string label, IEnumerable<Field> fields)
    {
        var text = string.Join("; ", fields.Select(field => $"{field.Name} = {field.Value}"));
        return text.Length == 0 ? "" : $"{label}: {text}";
    }

    private string FormatPlace(Place place) => $"{(place.Source == Source.Check ? "check" : path)}:{place.Line}";
}

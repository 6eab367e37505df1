using System.Collections.Immutable;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Interview.Judge;
using Interview.Mocks.Sessions;

namespace Interview.Data.Mocks;

/// <summary>
/// A submission in a timed exercise. It stores the judge's output, so reports needn't rerun the judge.
/// </summary>
/// <param name="Message">The failure message, or empty if the code passed.</param>
/// <param name="Line">The line of code that caused the failure, if known.</param>
/// <param name="Run">The failing execution trace.</param>
/// <param name="Mistake">The title of the known mistake that the code matches, if any.</param>
public sealed record CodingAttempt(
    Verdict Verdict, string Code, string Message, int? Line, ImmutableArray<AttemptStep> Run, string? Mistake)
{
    /// <summary>The prefix of a passing attempt's JSON.</summary>
    internal const string PassedPrefix = """{"verdict":"Holds",""";

    /// <summary>Only the end of a longer run is kept.</summary>
    private const int MaxSteps = 200;

    // The text is only ever written into a page by the renderer, which encodes it.
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter() },
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>The cases that passing code was checked on, if they were recorded.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Tried { get; init; }

    /// <summary>Reads the text of an event of the kind <see cref="MockEventKind.Judged"/>.</summary>
    public static CodingAttempt Read(MockEvent judged) => JsonSerializer.Deserialize<CodingAttempt>(judged.Text, Json)!;

    internal static CodingAttempt Of(string code, Judgment judgment, string? mistake)
    {
        var steps = new List<AttemptStep>();
        foreach (var step in judgment.Run)
        {
            steps.Add(new AttemptStep(GetLineNumber(step.Place), step.Told, step.Matters));
            foreach (var message in step.Said.Where(message => message != judgment.Message))
            {
                steps.Add(new AttemptStep(Line: null, message, Matters: true));
            }

            foreach (var detail in step.Details)
            {
                steps.Add(new AttemptStep(GetLineNumber(detail.Place), detail.Told, Matters: false));
            }
        }

        if (judgment.Advice.Length > 0)
        {
            steps.Add(new AttemptStep(Line: null, judgment.Advice, Matters: true));
        }

        ImmutableArray<AttemptStep> run = [.. steps.TakeLast(MaxSteps)];
        return new CodingAttempt(judgment.Verdict, code, judgment.Message, GetLineNumber(judgment.Place), run, mistake)
        {
            Tried = judgment.Verdict == Verdict.Holds ? judgment.Tried : null,
        };
    }

    internal string ToJson() => JsonSerializer.Serialize(this, Json);

    private static int? GetLineNumber(Place? place) => place is { Source: Source.Code } ? place.Value.Line : null;
}

/// <summary>A step in an execution trace, described in one sentence.</summary>
/// <param name="Line">The line in the candidate's code, or null for a step or message from the check.</param>
/// <param name="Text">The sentence, with code between backticks.</param>
/// <param name="Matters">Whether the step is needed to understand the trace.</param>
public sealed record AttemptStep(int? Line, string Text, bool Matters);

using System.Collections.Immutable;
using Interview.Judge;
using Interview.Mocks.Sessions;

namespace Interview.Data.Mocks;

/// <summary>Converts between the judge's output and what a timed exercise stores.</summary>
public static class CodingAttempts
{
    /// <summary>Only the end of a longer run is kept.</summary>
    private const int MaxSteps = 200;

    public static Verdict ToVerdict(this AttemptVerdict verdict) => Enum.Parse<Verdict>($"{verdict}");

    internal static CodingAttempt Create(string code, Judgment judgment, string? mistake)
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
        var verdict = Enum.Parse<AttemptVerdict>($"{judgment.Verdict}");
        return new CodingAttempt(verdict, code, judgment.Message, GetLineNumber(judgment.Place), run, mistake)
        {
            Tried = judgment.Verdict == Verdict.Holds ? judgment.Tried : null,
        };
    }

    private static int? GetLineNumber(Place? place) => place is { Source: Source.Code } ? place.Value.Line : null;
}

using System.Globalization;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.Predict;
using Interview.Questions.Runs;

namespace Interview.Questions.Checking;

/// <summary>Checks that the headline that a learner sees states the value that was asked for.</summary>
internal static class HeadlineValues
{
    /// <summary>Returns what the headline lacks, or null. The run has to be valid.</summary>
    public static string? FindMissing(Question question, QuestionRun run) => question switch
    {
        NumericQuestion numeric when run.Answer is { } formula && !ShowsNumber(numeric, run, formula) =>
            $"{{ {formula} }}",
        PredictQuestion { Choices.IsEmpty: true } predict when !ShowsFact(predict, run) =>
            $"\"{predict.RightAnswer.Plain}\"",

        // A file with a list of options only loses its badge over a number.
        ChoiceQuestion choice when run.HasOptionBlocks => choice.Options.Zip(run.Options)
            .Where(pair => pair is { First.IsRight: true, Second: { Role: OptionRole.Prediction, Cases.Length: > 0 } })
            .SelectMany(pair => ListMissingNumbers(choice, pair.First.Text.Plain, pair.Second))
            .FirstOrDefault(),
        _ => null,
    };

    /// <summary>The formula's name as a plain word, or as a part of another value, isn't enough.</summary>
    private static bool ShowsNumber(NumericQuestion numeric, QuestionRun run, string formula)
    {
        var values = new List<string>();
        _ = run.Original.Verdict.Evidence.FormatHeadline(value =>
        {
            values.Add(value);
            return value;
        });
        return run.Headline?.Contains(formula, StringComparison.Ordinal) == true
            && values.Exists(value => decimal.TryParse(value, CultureInfo.InvariantCulture, out var number)
                && numeric.Tolerance.Spans(number, numeric.Answer.Value));
    }

    /// <summary>A drill computes its own key, but its picture can come from other settings, or another model.</summary>
    private static bool ShowsFact(PredictQuestion predict, QuestionRun run)
    {
        var headline = run.Original.Verdict.Evidence.FormatHeadline() ?? "";
        var answer = predict.RightAnswer.Plain;
        if (!answer.Any(char.IsAsciiDigit))
        {
            return headline.Contains(answer, StringComparison.OrdinalIgnoreCase);
        }

        return NumberInText.FindAll(headline)
            .Select(number => number.IsSpelledOut ? number.Value.ToString(CultureInfo.InvariantCulture) : number.Text)
            .Any(number => predict.Read(number).Response is { } response && predict.GradeAnswer(response).Score >= 1);
    }

    /// <summary>Lists the numbers that are new in a correct prediction, but that its headline lacks.</summary>
    private static IEnumerable<string> ListMissingNumbers(Question question, string text, OptionRun option)
    {
        // An option may round the run's value to a whole number.
        var shown = NumberInText.FindAll($"{option.Verdict.Evidence.FormatHeadline()} ; {question.Prompt.Plain}")
            .SelectMany(number => new[] { number, number with { Value = Math.Round(number.Value) } })
            .ToList();
        return NumberInText.FindAll(text)
            .Where(number => !number.IsSpelledOut && !shown.Exists(number.IsConfirmedBy))
            .Select(number => $"\"{number.Text}\"");
    }
}

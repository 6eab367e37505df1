using System.Text.RegularExpressions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Reading;
using Interview.Questions.Runs;
using Interview.Simulation.Scenarios;

namespace Interview.Questions.Checking;

/// <summary>Compares the numbers and units that a key states with those of its run.</summary>
internal static partial class KeyNumbers
{
    /// <summary>Marks where a formula's value starts and ends. No author types it.</summary>
    private const char Marker = '\uE000';

    /// <summary>Lists what the key states, but its run doesn't have. The run has to be valid.</summary>
    public static IEnumerable<(OptionRun Run, string Number)> ListUnconfirmed(Question question, QuestionRun run) =>
        question switch
        {
            ChoiceQuestion choice => choice.Options.Zip(run.Options)
                .Where(pair => pair.First.IsRight && !pair.Second.Cases.IsEmpty)
                .SelectMany(pair => ListUnconfirmed(pair.First.Text.Plain, pair.Second, run)),
            NumericQuestion numeric when !HasUnitOfRun(numeric, run) => [(run.Original, numeric.Answer.ToText())],
            _ => [],
        };

    private static IEnumerable<(OptionRun, string)> ListUnconfirmed(string text, OptionRun option, QuestionRun run)
    {
        var setup = option.Cases[0];
        var changed = option.Changes.SelectMany(change => NumberInText.FindAll(AddUnits(change, setup))).ToList();
        var computed = option.Cases.SelectMany(runSetup => runSetup.Run()).SelectMany(ListComputed);
        var inNames = changed.SelectMany(value => NumberInText.FindAll(run.Names.GetValueOrDefault(value.Text, "")));
        var inConditions = NumberInText.FindAll($"{option.Always} ; {option.Sometimes}");
        var known = computed.Concat(changed).Concat(inNames).Concat(inConditions).ToList();
        var setsNumbers = setup is ScenarioSetup && changed.Count > 0;
        foreach (var number in NumberInText.FindAll(text).Where(number => !known.Exists(number.IsConfirmedBy)))
        {
            if (IsClaim(number, option, setsNumbers))
            {
                yield return (option, number.Text);
            }
        }
    }

    /// <summary>A fix or an explanation may just mention a number, as in "retry on error 40001".</summary>
    private static bool IsClaim(NumberInText number, OptionRun option, bool setsNumbers) =>
        option.Role == OptionRole.Prediction || number.Unit.Length > 0 || (setsNumbers && !number.IsSpelledOut);

    /// <summary>Whether the key has the run's unit. Its value is compared elsewhere, within the tolerance.</summary>
    private static bool HasUnitOfRun(NumericQuestion numeric, QuestionRun run)
    {
        // A unit is only recognized after a number, so 1 serves as a placeholder.
        var unit = NumberInText.FindAll($"1 {numeric.Answer.Unit}").First();
        if (run.Answer is { } formula && run.Headline is { } headline)
        {
            var afterFormula = FindTextAfter(headline, formula);
            var following = afterFormula is null ? null : FindTextAfter(afterFormula, "}");
            return following is null || HasSameUnit(unit, following);
        }

        if (run.BetterStep is not null && run.Original.Cases[0] is ScenarioSetup scenario)
        {
            return HasSameUnit(unit, $" {FindUnit(scenario, numeric.AnswerSetting)}");
        }

        return true;
    }

    private static string? FindTextAfter(string text, string separator) =>
        text.Split(separator, 2).ElementAtOrDefault(1);

    /// <summary>Whether the units agree. A key without a unit always agrees, because the prompt names it.</summary>
    private static bool HasSameUnit(NumberInText unit, string textAfterNumber) =>
        unit.Unit.Length == 0 || unit.IsConfirmedBy(NumberInText.FindAll($"1{textAfterNumber}").First());

    /// <summary>Lists the headline's numbers that come from formulas, at least in part.</summary>
    private static IEnumerable<NumberInText> ListComputed(RunResult result)
    {
        var markedHeadline = result.FormatHeadline(value => $"{Marker}{value}{Marker}") ?? "";
        var parts = markedHeadline.Split(Marker);

        // Every other part is a formula's value, and each character gets the flag of its part.
        var isComputed = parts
            .SelectMany((part, index) => Enumerable.Repeat(int.IsOddInteger(index), part.Length))
            .ToArray();
        return NumberInText.FindAll(string.Concat(parts)).Where(number => isComputed[number.Digits].Contains(true));
    }

    private static string AddUnits(YamlEntry change, RunSetup setup)
    {
        var text = (change.Value as YamlText)?.Value ?? "";
        return setup is ScenarioSetup scenario
            ? $"{text} {FindUnit(scenario, change.Key)}"
            : SecondsRegex().Replace(text, "$0 s");
    }

    private static string FindUnit(ScenarioSetup setup, string? setting)
    {
        var parameters = ScenarioLink.Read(setup.Link).Scenario.Parameters;
        return parameters.FirstOrDefault(parameter => parameter.Name == setting) switch
        {
            WholeNumber whole => whole.Unit,
            DecimalNumber number => number.Unit,
            _ => "",
        };
    }

    /// <summary>The statements of a program whose number is a time in seconds.</summary>
    [GeneratedRegex(@"\b(ex|sleep|expire \w+) \d+", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex SecondsRegex();
}

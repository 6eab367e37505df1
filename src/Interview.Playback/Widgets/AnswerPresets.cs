using System.Collections.Immutable;
using System.Globalization;
using Interview.Questions;
using Interview.Questions.Checking;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.SingleChoice;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Widgets;

/// <summary>How the widget is set up below an answered question.</summary>
/// <param name="Link">The scenario and the settings that it opens on.</param>
/// <param name="Presets">The answers to compare, or the question's own settings if the answer isn't one.</param>
/// <param name="Notice">Why the learner's answer isn't one of the presets.</param>
internal sealed record AnswerPresets(string Link, ImmutableArray<WidgetPreset> Presets, string? Notice = null)
{
    /// <summary>
    /// Creates the widget setup for an answer, or returns null if the question has no working scenario link.
    /// </summary>
    /// <param name="question">The question, or the variant that was asked.</param>
    /// <param name="response">The canonical response, or null if there was none.</param>
    /// <param name="bank">Provides the labels of the settings.</param>
    public static AnswerPresets? Create(Question question, string? response, QuestionBank bank)
    {
        if (question.Scenario is not { } link || !ScenarioLink.FindProblems(link).IsEmpty)
        {
            return null;
        }

        var (scenario, original) = ScenarioLink.Read(link);
        var given = response is null ? null : AnswerSettings.FindForResponse(question, response);
        var isCorrect = given is not null && question.Mark(response!).Score >= 1;
        var correct = isCorrect ? null : AnswerSettings.FindCorrect(question);
        if ((given ?? correct) is not { } initial)
        {
            return new AnswerPresets(link, [new WidgetPreset("This question", original.Query)]);
        }

        var widget = new WidgetDefinition(scenario, bank.Stories.FirstOrDefault(story => story.Slug == scenario.Id));
        var hasBothAnswers = given is not null && correct is not null;
        var other = hasBothAnswers ? correct! : original;
        var changed = widget.Controls
            .Where(control => initial.Text(control.Name) != other.Text(control.Name)
                || control.Name == (question as NumericQuestion)?.AnswerSetting)
            .ToList();
        List<WidgetPreset> presets = [CreatePreset(given is null ? "Correct" : "Your answer", initial)];
        if (!other.Equals(initial))
        {
            presets.Add(CreatePreset(hasBothAnswers ? "Correct" : "Before", other));
        }

        var notice = given is null && response is not null ? ExplainMissingAnswer(question, response) : null;
        return new AnswerPresets($"{scenario.Id}?{initial.Query}", [.. presets], notice);

        WidgetPreset CreatePreset(string name, Settings settings) => new(
            changed is [{ IsSlider: true } slider] ? $"{name}: {FormatValue(slider, settings)}" : name, settings.Query);
    }

    /// <summary>For example, "R = 3" for the label "Read quorum (R)", or "Pause = 9 s".</summary>
    private static string FormatValue(WidgetControl slider, Settings settings)
    {
        var symbol = slider.Name.ToUpperInvariant();
        var name = slider.Label.EndsWith($"({symbol})", StringComparison.Ordinal) ? symbol : slider.Label;
        var value = decimal.Parse(settings.Text(slider.Name), CultureInfo.InvariantCulture);
        return string.Create(CultureInfo.InvariantCulture, $"{name} = {value:#,0.######}{slider.Unit}");
    }

    private static string? ExplainMissingAnswer(Question question, string response) => question switch
    {
        NumericQuestion =>
            $"The scenario can't be set to {question.Describe(response).Plain}, so it opens on the correct answer.",
        SingleChoiceQuestion => "The scenario has no setting for your answer, so it opens on the correct one.",
        _ => null,
    };
}

using System.Globalization;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.Predict;
using Interview.Questions.Runs;

namespace Interview.Playback.Answers;

/// <summary>An answer, and what runs for it.</summary>
/// <param name="Label">Its short name. Empty if the question has one run for all answers.</param>
/// <param name="Run">Null if the answer can't be run.</param>
/// <param name="IsCorrect">Whether it's a correct answer.</param>
internal sealed record AnswerTab(string Label, OptionRun? Run, bool IsCorrect)
{
    /// <summary>The option, if the question is a choice.</summary>
    public ChoiceOption? Option { get; init; }

    /// <summary>The index of the last try that gave this answer, or -1.</summary>
    public int Try { get; init; } = -1;

    /// <summary>Lists the tabs for a question whose run is valid. Returns none if nothing can show its answer.</summary>
    /// <param name="order">The indexes of the options, as they were shown.</param>
    /// <param name="tries">The learner's canonical responses.</param>
    public static List<AnswerTab> ListAll(Question question, IEnumerable<int> order, List<string> tries)
    {
        if (question is ChoiceQuestion { Run.Options: [_, ..] runs } choice)
        {
            return [.. order.Select(index => CreateForOption(choice.Options[index], runs[index], index, tries))];
        }

        if (AnswerSettings.FindCorrect(question) is { } correct)
        {
            return ListForSettings(question, correct, tries);
        }

        var original = question.Run?.Original
            ?? (question is PredictQuestion ? new([new ScenarioSetup(question.Scenario!)]) { Waits = true } : null);
        return original is null ? [] : [new AnswerTab("", original, IsCorrect: true)];
    }

    private static AnswerTab CreateForOption(ChoiceOption option, OptionRun run, int index, List<string> tries)
    {
        var pick = index.ToString(CultureInfo.InvariantCulture);
        return new AnswerTab(run.Label, run.Cases.IsEmpty ? null : run, option.IsRight)
        {
            Option = option,
            Try = tries.FindLastIndex(response => response.Split(',').Contains(pick, StringComparer.Ordinal)),
        };
    }

    private static List<AnswerTab> ListForSettings(Question question, string correct, List<string> tries)
    {
        var tabs = tries.Select((response, index) => new AnswerTab(
            question is DrillQuestion or ChoiceQuestion ? $"Try {index + 1}" : question.Describe(response).Plain,
            CreateVariant(question, AnswerSettings.FindForResponse(question, response)),
            question.Mark(response).Score >= 1)
        {
            Try = index,
        }).ToList();
        var label = question is DrillQuestion or ChoiceQuestion ? "Solution" : question.RightAnswer.Plain;
        return tabs.Exists(tab => tab is { IsCorrect: true, Run: not null })
            ? tabs
            : [.. tabs, new AnswerTab(label, CreateVariant(question, correct), IsCorrect: true)];
    }

    private static OptionRun? CreateVariant(Question question, string? link)
    {
        // In older files, an option may just repeat the question's settings.
        var isOriginal = question is ChoiceQuestion && link is not null
            && new ScenarioSetup(link).GetFingerprint() == new ScenarioSetup(question.Scenario!).GetFingerprint();
        return link is null || isOriginal
            ? null
            : question.Run?.CreateVariant(link) ?? new([new ScenarioSetup(link)]) { Role = OptionRole.Fix };
    }
}

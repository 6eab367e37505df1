using System.Collections.Immutable;
using System.Globalization;
using Interview.Questions;
using Interview.Questions.Checking;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Claim;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.Predict;
using Interview.Questions.Kinds.Schedule;
using Interview.Questions.Runs;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Playback.Answers;

/// <summary>An answer, and what runs for it.</summary>
/// <param name="Label">Its short name. Empty if the question has one run for all answers.</param>
/// <param name="IsCorrect">Whether it's a correct answer.</param>
public sealed record AnswerTab(string Label, bool IsCorrect)
{
    /// <summary>Null if the answer can't be run.</summary>
    public OptionRun? Run { get; init; }

    /// <summary>The answer as a canonical response.</summary>
    public string? Response { get; init; }

    /// <summary>The answer in full.</summary>
    public RichText? Text { get; init; }

    /// <summary>The feedback for giving this answer.</summary>
    public Grade? Grade { get; init; }

    /// <summary>Identifies its widget within the question. Predictions about the same run share one.</summary>
    public string WidgetKey { get; init; } = "";

    /// <summary>Identifies what its picture shows, whatever the headline says. The answer has to have a run.</summary>
    public string PictureKey => $"{Run!.Verdict.Evidence.Setup.GetFingerprint()} {Run.Verdict.Evidence.Race?.Order}";

    /// <summary>The index of the last try that gave this answer, or -1.</summary>
    public int Try { get; init; } = -1;

    /// <summary>Whether a question can show a run. It doesn't depend on the answer, so it gives nothing away.</summary>
    public static bool CanRun(Question question) => question.IsFix
        || question is ClaimQuestion { Drill.Refutation: SettingsDrill }
        || question.Run is { Options.IsEmpty: false } or { Headline: not null };

    /// <summary>Lists a question's tabs in the file's order, or none if nothing can show its answer.</summary>
    /// <param name="tries">The learner's canonical responses.</param>
    public static IReadOnlyList<AnswerTab> ListAll(Question question, IReadOnlyList<string> tries)
    {
        if (KeyProof.IsRefuted(question))
        {
            return [];
        }

        var runs = question.Run?.Options ?? [];
        if (!runs.IsEmpty)
        {
            return [.. runs.Select((_, index) => CreateForOption(question, runs, index, tries))];
        }

        if (AnswerSettings.FindCorrect(question) is not null)
        {
            return ListForSettings(question, AnswerSettings.FindCorrectResponse(question)!, tries);
        }

        return FindIllustration(question) is { } illustration ? [illustration] : [];
    }

    /// <summary>Finds the question's own picture, which belongs to no answer. It takes a headline.</summary>
    public static AnswerTab? FindIllustration(Question question) =>
        question.Run is { Headline: not null } run ? new("", IsCorrect: true) { Run = run.Original } : null;

    private static AnswerTab CreateForOption(
        Question question, ImmutableArray<OptionRun> runs, int index, IReadOnlyList<string> tries)
    {
        var run = runs[index];
        var option = (question as ChoiceQuestion)?.Options[index];
        var pick = question is PredictQuestion predict
            ? predict.Read(predict.Choices[index]).Response!
            : index.ToString(CultureInfo.InvariantCulture);
        var grade = question.GradeAnswer(pick);
        var firstIndexWithSameResult = runs.TakeWhile(other => other != run && !ShowSameResult(other, run)).Count();
        var label = run.Label.Length > 0 ? run.Label : $"Option {index + 1}";
        return new AnswerTab(label, option?.IsRight ?? grade.Score >= 1)
        {
            Run = run.Cases.IsEmpty ? null : run,
            Response = pick,
            Text = option?.Text ?? question.Describe(pick),
            Grade = grade,
            WidgetKey = firstIndexWithSameResult.ToString(CultureInfo.InvariantCulture),
            Try = tries.ToList().FindLastIndex(response => response.Split(',').Contains(pick, StringComparer.Ordinal)),
        };
    }

    private static bool ShowSameResult(OptionRun first, OptionRun second) =>
        IsPlainPrediction(first)
        && IsPlainPrediction(second)
        && first.Verdict.Evidence.Setup == second.Verdict.Evidence.Setup
        && first.Verdict.Evidence.Race?.Order == second.Verdict.Evidence.Race?.Order;

    private static bool IsPlainPrediction(OptionRun run) =>
        run.Role == OptionRole.Prediction && !run.Cases.IsEmpty && run.WhatIf is null;

    private static List<AnswerTab> ListForSettings(Question question, string correct, IReadOnlyList<string> tries)
    {
        var tabs = tries.Select((response, index) => CreateForSettings(question, response, index)).ToList();
        if (!tabs.Exists(tab => tab.IsCorrect || tab.Response == ClaimQuestion.Holds))
        {
            tabs.Add(CreateForSettings(question, correct, tryIndex: -1));
        }

        return tabs;
    }

    private static AnswerTab CreateForSettings(Question question, string response, int tryIndex)
    {
        // Whoever accepts a false claim gets to see the settings that refute it.
        var link = response == ClaimQuestion.Holds
            ? AnswerSettings.FindCorrect(question)
            : AnswerSettings.FindForResponse(question, response);
        var grade = question.GradeAnswer(response);
        var text = question.Describe(response);
        var name = tryIndex < 0 ? "Solution" : $"Try {tryIndex + 1}";
        return new(question is NumericQuestion ? text.Plain : name, grade.Score >= 1)
        {
            Run = CreateVariant(question, link),
            Response = response,
            // A run's own description links to its scenario, whose controls show the solution.
            Text = question is ScheduleQuestion or ClaimQuestion ? RichText.Of(text.Plain) : text,
            Grade = grade,
            WidgetKey = link ?? "",
            Try = tryIndex,
        };
    }

    private static OptionRun? CreateVariant(Question question, string? link)
    {
        if (link is null)
        {
            return null;
        }

        // An option may just repeat the question's settings.
        var isOriginal = question is ChoiceQuestion
            && new ScenarioSetup(link).GetFingerprint() == new ScenarioSetup(question.Scenario!).GetFingerprint();
        if (isOriginal)
        {
            return null;
        }

        return question.Run?.CreateVariant(link) ?? new([new ScenarioSetup(link)]) { Role = OptionRole.Fix };
    }
}

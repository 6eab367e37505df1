using Interview.Questions;
using Interview.Questions.Checking;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Runs;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>The run that an interview has for a question.</summary>
/// <remarks>It's computed each time, because an interview stores no answers, and settings can be an answer.</remarks>
/// <param name="Start">The scenario with the question's settings, or with those that the candidate chose.</param>
/// <param name="IsAnswer">Whether the candidate chose those settings in their test.</param>
/// <param name="Change">The change to those settings that the interviewer asks about, if any.</param>
public sealed record InterviewRun(string Start, bool IsAnswer, RunChange? Change)
{
    /// <summary>The scenario with the settings that are played.</summary>
    public string Link => Change?.Link ?? Start;

    /// <summary>Returns the link of the scenario that shows a question, or null if none does.</summary>
    /// <remarks>
    /// A question that runs a program of its own links to a scenario only as a related example. That's another problem,
    /// which a wrong option may well solve.
    /// </remarks>
    internal static string? FindScenario(Question question)
    {
        var isOnlyRelated = question.Run?.Original.Cases.Any(setup => setup is not ScenarioSetup) == true;
        return question.Scenario is { } link && !isOnlyRelated && ScenarioLink.FindProblems(link).IsEmpty ? link : null;
    }

    /// <summary>Returns null if no scenario shows the question.</summary>
    /// <param name="response">The candidate's answer in their test, if the interview talks through it.</param>
    internal static InterviewRun? Find(LiveInterviewItem item, Question question, string? response)
    {
        if (FindScenario(question) is not { } link)
        {
            return null;
        }

        if (question is DrillQuestion { IsAnsweredWithSteps: true })
        {
            return new InterviewRun(link, IsAnswer: false, Change: null);
        }

        if (response is null || (question as DrillQuestion)?.FindChosenScenario(response) is not { } chosen)
        {
            return new InterviewRun(link, IsAnswer: false, item.RunChange);
        }

        var change = item.RunChange is null ? null : RunChange.Find(question, chosen);
        return new InterviewRun(chosen, IsAnswer: true, change);
    }
}

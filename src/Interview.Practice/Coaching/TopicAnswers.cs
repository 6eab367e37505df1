using System.Collections.Immutable;
using Interview.Practice.Estimates;

namespace Interview.Practice.Coaching;

/// <summary>The answers on a topic that count toward its standing.</summary>
/// <param name="Last">The latest of them. It can be a repeat from a later day.</param>
public sealed record TopicAnswers(DayAnswer Last)
{
    /// <summary>How many new questions the step Answer takes.</summary>
    public const int StepLength = 2;

    /// <summary>Whether each of them was correct, oldest first.</summary>
    public ImmutableArray<bool> Results { get; private init; } = [];

    /// <summary>Whether each answer of the step Answer was correct. A quiz, exam, or mock isn't that step.</summary>
    public ImmutableArray<bool> StepResults { get; private init; } = [];

    /// <summary>Whether the latest decision in a situation worked, or null if there is none.</summary>
    public bool? LastDecision { get; private init; }

    /// <summary>Whether any of them was given outside a quiz, an exam, or a mock.</summary>
    public bool WasVisited { get; private init; }

    /// <summary>The day of the latest wrong one, if any.</summary>
    public DateOnly? MissedOn { get; private init; }

    /// <summary>Lists the questions that the step Answer still asks.</summary>
    /// <param name="questions">The topic's questions, in the step's order.</param>
    /// <param name="answers">Null before the topic's first answer.</param>
    public static IEnumerable<string> ListLeft(
        IEnumerable<string> questions, TopicAnswers? answers, Func<string, bool> isAnswered) =>
        questions.Where(question => !isAnswered(question)).Take(StepLength - (answers?.StepResults.Length ?? 0));

    internal static TopicAnswers After(TopicAnswers? before, DayAnswer answer, Familiarity familiarity)
    {
        before ??= new TopicAnswers(answer);
        var isInStep = familiarity == Familiarity.New
            && answer is { IsInTest: false, Topic: null }
            && before.StepResults.Length < StepLength;
        return new TopicAnswers(answer)
        {
            Results = before.Results.Add(answer.IsRight),
            StepResults = isInStep ? before.StepResults.Add(answer.IsRight) : before.StepResults,
            LastDecision = answer.IsDecision ? answer.IsRight : before.LastDecision,
            WasVisited = before.WasVisited || answer.IsPractice,
            MissedOn = answer.IsRight ? before.MissedOn : answer.Day,
        };
    }
}

using Microsoft.AspNetCore.Components;

namespace Interview.Web.Study.Quizzes;

/// <summary>A learner's position in a quiz, for the header above the question.</summary>
/// <param name="TimeLeft">The time left; null where there is no limit.</param>
/// <param name="Go">Goes to a question, given by its index.</param>
public sealed record QuizPosition(QuizRun Run, TimeSpan? TimeLeft, EventCallback<int> Go);

using System.Collections.Immutable;

namespace Interview.Questions;

/// <summary>A day-by-day study plan, from <c>plans/&lt;slug&gt;.md</c>.</summary>
/// <param name="Slug">The identifier used in URLs.</param>
/// <param name="Title">The name that a learner sees.</param>
/// <param name="Summary">One sentence for lists.</param>
/// <param name="Weekdays">The days of the week that suit it; a learner may choose others.</param>
/// <param name="Introduction">The introductory text, including the intended audience.</param>
/// <param name="Days">The days in order.</param>
public sealed record StudyPlan(
    string Slug,
    string Title,
    string Summary,
    ImmutableArray<DayOfWeek> Weekdays,
    RichText Introduction,
    ImmutableArray<StudyDay> Days);

/// <summary>A day of a study plan.</summary>
/// <param name="Title">What it is about.</param>
/// <param name="Minutes">How long it takes.</param>
/// <param name="Read">The slugs of the topics whose guides to read.</param>
/// <param name="Answer">The ids of the questions and the slugs of the quizzes to answer.</param>
/// <param name="Run">The scenarios to run, with their values, such as <c>quorum?n=3</c>.</param>
/// <param name="Do">Additional instructions, or null if there are none.</param>
public sealed record StudyDay(
    string Title,
    int Minutes,
    ImmutableArray<string> Read,
    ImmutableArray<string> Answer,
    ImmutableArray<string> Run,
    RichText? Do);

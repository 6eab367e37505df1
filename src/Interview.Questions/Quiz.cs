using System.Collections.Immutable;

namespace Interview.Questions;

/// <summary>A fixed list of questions, from <c>quizzes/&lt;slug&gt;.md</c>.</summary>
/// <param name="Slug">The identifier used in URLs.</param>
/// <param name="Title">The name that a learner sees.</param>
/// <param name="Introduction">The introductory text, including the intended audience.</param>
/// <param name="TimeLimit">The time limit in exam mode.</param>
/// <param name="Sections">The parts in order; each has at least one question.</param>
public sealed record Quiz(
    string Slug, string Title, RichText Introduction, TimeSpan TimeLimit, ImmutableArray<QuizSection> Sections)
{
    /// <summary>All questions in order.</summary>
    public ImmutableArray<Question> Questions => [.. Sections.SelectMany(section => section.Questions)];
}

/// <summary>A part of a quiz.</summary>
/// <param name="Name">Its short name, such as <c>A</c>.</param>
/// <param name="Title">What it is about.</param>
/// <param name="Questions">Its questions in order.</param>
public sealed record QuizSection(string Name, string Title, ImmutableArray<Question> Questions);

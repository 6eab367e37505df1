using System.Collections.Immutable;

namespace Interview.Practice.Coaching;

/// <summary>What there is to learn for an interview.</summary>
/// <param name="Topics">The topics: the core in its order, then the most asked.</param>
/// <param name="Designs">The systems to design, the most asked first.</param>
/// <param name="TopicOf">
/// Maps a question ID to its topic: empty if it has none, or null if it can't be reviewed.
/// </param>
internal sealed record Syllabus(
    ImmutableArray<SyllabusTopic> Topics, ImmutableArray<Design> Designs, Func<string, string?> TopicOf)
{
    /// <summary>The coding exercises, the most asked first.</summary>
    public ImmutableArray<SyllabusExercise> Exercises { get; init; } = [];
}

/// <summary>A coding exercise in the syllabus.</summary>
/// <param name="Level">How hard it is, from 1 to 5.</param>
/// <param name="Minutes">How long it takes.</param>
internal sealed record SyllabusExercise(string Name, string Topic, int Level, int Minutes);

/// <summary>A topic to learn.</summary>
/// <param name="Group">The priority group: 0 for the topics of the shortest study plan, and so on.</param>
/// <param name="Place">Its place in the order of teaching.</param>
/// <param name="Questions">The topic's questions.</param>
/// <param name="Run">The slug of a scenario that shows it, or null.</param>
internal sealed record SyllabusTopic(
    string Slug, int Group, int Place, ImmutableArray<SyllabusQuestion> Questions, string? Run)
{
    /// <summary>Whether every plan covers it before the other topics.</summary>
    public bool IsCore { get; init; }

    /// <summary>Whether it has an open question to say aloud.</summary>
    public bool HasModelAnswer { get; init; }

    /// <summary>Whether its guide is read even after a right answer.</summary>
    public bool IsAlwaysRead { get; init; }

    /// <summary>A core topic is asked even if all of its questions are above the learner's level.</summary>
    private int EasiestLevel => Questions.Min(question => question.Level);

    /// <summary>Returns question IDs for a level, ordered by preset, quiz count, and closeness of level.</summary>
    public IEnumerable<string> QuestionsFor(int level) => Questions
        .Where(question => question.Level <= level + 1 || (IsCore && question.Level == EasiestLevel))
        .OrderByDescending(question => question.IsInPreset)
        .ThenByDescending(question => question.Quizzes)
        .ThenBy(question => Math.Abs(question.Level - level))
        .Select(question => question.Id);
}

/// <summary>A question on a topic.</summary>
/// <param name="Level">How hard it is, from 1 to 5.</param>
/// <param name="Quizzes">How many quizzes ask it.</param>
/// <param name="IsInPreset">Whether the learner's preset names it.</param>
internal sealed record SyllabusQuestion(string Id, int Level, int Quizzes, bool IsInPreset = false);

/// <summary>A system to design.</summary>
/// <param name="Topics">The topics that it needs.</param>
internal sealed record Design(string Slug, ImmutableArray<string> Topics)
{
    /// <summary>The question IDs of its stages.</summary>
    public ImmutableArray<string> Stages { get; init; } = [];
}

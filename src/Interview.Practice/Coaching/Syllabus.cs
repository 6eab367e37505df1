using System.Collections.Immutable;

namespace Interview.Practice.Coaching;

/// <summary>What there is to learn for an interview.</summary>
/// <param name="Topics">The topics, in the order in which they're taught.</param>
/// <param name="Designs">The systems to design, the most asked first.</param>
/// <param name="TopicOf">
/// Maps a question ID to its topic, to itself if it's the learner's own, or to null if it can't be reviewed.
/// </param>
public sealed record Syllabus(
    ImmutableArray<SyllabusTopic> Topics, ImmutableArray<SyllabusDesign> Designs, Func<string, string?> TopicOf)
{
    /// <summary>The coding exercises, the most asked first.</summary>
    public ImmutableArray<SyllabusExercise> Exercises { get; init; } = [];

    /// <summary>The slugs of the lookups that the round needs, in order.</summary>
    public ImmutableArray<string> Lookups { get; init; } = [];

    public string? FindTopicSlug(DayAnswer answer) => answer.Topic ?? TopicOf(answer.Question);

    internal SyllabusTopic? FindTopic(string slug) => TopicsBySlug.GetValueOrDefault(slug);

    /// <summary>Whether a topic is in the syllabus and belongs to the learner's round.</summary>
    public bool IsInRound(string slug) => FindTopic(slug) is { IsInRound: true };

    private Dictionary<string, SyllabusTopic> TopicsBySlug { get; } =
        Topics.ToDictionary(topic => topic.Slug, StringComparer.Ordinal);
}

/// <summary>A coding exercise in the syllabus.</summary>
/// <param name="Level">How hard it is, from 1 to 5.</param>
/// <param name="Minutes">How long it takes.</param>
public sealed record SyllabusExercise(string Name, string Topic, int Level, int Minutes);

/// <summary>How much a topic matters for the learner's round.</summary>
public enum TopicPriority
{
    /// <summary>Even the shortest plan starts with it.</summary>
    Basic,

    /// <summary>The main quiz asks about it, so it comes before the rest of the round.</summary>
    Essential,

    InRound,
    Other,
}

/// <summary>A topic to learn.</summary>
/// <param name="Questions">The topic's closed questions.</param>
public sealed record SyllabusTopic(string Slug, TopicPriority Priority, ImmutableArray<SyllabusQuestion> Questions)
{
    public bool IsInRound => Priority != TopicPriority.Other;

    /// <summary>Whether the learner's preset lists it.</summary>
    public bool IsInPreset { get; init; }

    public bool IsEssential => Priority <= TopicPriority.Essential || IsInPreset;

    /// <summary>Whether the plan gives it a first visit before any spare time.</summary>
    public bool IsRequired => IsInRound || IsInPreset;

    /// <summary>The slugs of the topics that it builds on.</summary>
    public ImmutableArray<string> Prerequisites { get; init; } = [];

    /// <summary>Whether it has the step Break it.</summary>
    public bool HasChallenge { get; init; }

    /// <summary>The IDs of its questions, in the order in which the step Answer asks them.</summary>
    public ImmutableArray<string> StepQuestions { get; init; } = [.. Questions.Select(question => question.Id)];

    /// <summary>Its situations in Explain, in the order of asking.</summary>
    public ImmutableArray<SyllabusSituation> Situations { get; init; } = [];

    /// <summary>A topic is asked even if all of its questions are above the learner's level.</summary>
    private int EasiestLevel => Questions.Min(question => question.Level);

    /// <summary>Returns the questions for a level: first those up to it that run or draw.</summary>
    public IEnumerable<SyllabusQuestion> QuestionsFor(int level) => Questions
        .Where(question => question.Level <= level + 1 || question.Level == EasiestLevel)
        .OrderByDescending(question => question.GetPreference(level))
        .ThenByDescending(question => question.IsInPreset)
        .ThenByDescending(question => question.Quizzes)
        .ThenBy(question => Math.Abs(question.Level - level));
}

/// <summary>A situation that asks for a decision.</summary>
/// <param name="Id">What its decisions are recorded as. For a question of the bank, that's the question's ID.</param>
/// <param name="HasRun">Whether a run judges it, so that a decision that breaks can be fixed.</param>
public sealed record SyllabusSituation(string Id, bool HasRun);

/// <summary>A question on a topic.</summary>
/// <param name="Level">How hard it is, from 1 to 5.</param>
/// <param name="Quizzes">How many quizzes ask it.</param>
/// <param name="IsInPreset">Whether the learner's preset names it.</param>
public sealed record SyllabusQuestion(string Id, int Level, int Quizzes, bool IsInPreset = false)
{
    /// <summary>The misconceptions that its wrong answers stand for.</summary>
    public ImmutableArray<string> Misconceptions { get; init; } = [];

    /// <summary>Whether it needs more than its topic's guide explains.</summary>
    public bool IsBeyondGuide { get; init; }

    public AnswerDisplay Display { get; init; }

    /// <summary>A run doesn't make up for a question that's too hard.</summary>
    internal AnswerDisplay GetPreference(int level) => Level <= level ? Display : AnswerDisplay.Text;
}

/// <summary>A system to design.</summary>
/// <param name="Topics">The topics that it needs.</param>
public sealed record SyllabusDesign(string Slug, ImmutableArray<string> Topics)
{
    /// <summary>The question IDs of its stages.</summary>
    public ImmutableArray<string> Stages { get; init; } = [];
}

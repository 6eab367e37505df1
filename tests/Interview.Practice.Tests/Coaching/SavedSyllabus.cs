using System.Collections.Immutable;
using System.Globalization;
using System.Runtime.CompilerServices;
using Interview.Practice.Coaching;

namespace Interview.Practice.Tests.Coaching;

/// <summary>The syllabus of syllabus.txt. A question's id is its topic, a "#", and its number.</summary>
internal static class SavedSyllabus
{
    private static readonly ILookup<string, string[]> Lines =
        File.ReadLines(Beside("syllabus.txt")).Select(line => line.Split(' ')).ToLookup(words => words[0]);

    /// <summary>A syllabus whose round has no topics of its own.</summary>
    public static Syllabus Syllabus { get; } = Create(_ => TopicPriority.Other);

    /// <summary>The same, with its first 30 topics in the round, and six of those essential.</summary>
    public static Syllabus WithRound { get; } = Create(index =>
        index switch { < 6 => TopicPriority.Essential, < 30 => TopicPriority.InRound, _ => TopicPriority.Other });

    /// <summary>Each subject's topics, in teaching order.</summary>
    public static ImmutableArray<ImmutableArray<SyllabusTopic>> Subjects { get; } =
    [
        .. Lines["topic"].OrderBy(words => Number(words[4])).GroupBy(words => words[2], Topic)
            .Select(subject => subject.ToImmutableArray()),
    ];

    public static string Beside(string name, [CallerFilePath] string thisFile = "") =>
        Path.Combine(Path.GetDirectoryName(thisFile)!, name);

    private static Syllabus Create(Func<int, TopicPriority> getPriority) => new(
        [.. Lines["topic"].Select((words, index) => Topic(words) with { Priority = getPriority(index) })],
        [.. Lines["design"].Select(words => new SyllabusDesign(words[1], [.. words[2..]]))],
        question => question.Split('#')[0]);

    private static SyllabusTopic Topic(string[] words) => new(
        words[1],
        TopicPriority.Other,
        [
            .. words[6..].Select(pair => pair.Split(':')).Select((pair, index) =>
                new SyllabusQuestion($"{words[1]}#{index}", Number(pair[0]), Number(pair[1]))),
        ])
    {
        Situations = [new($"{words[1]}#first", words[5] != "-"), new($"{words[1]}#second", words[5] != "-")],
        HasChallenge = words[5] != "-",
    };

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);
}

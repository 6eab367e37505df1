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

    public static Syllabus Syllabus { get; } = new(
        [.. Lines["topic"].Select(Topic)],
        [.. Lines["design"].Select(words => new Design(words[1], [.. words[2..]]))],
        question => question.Split('#')[0]);

    /// <summary>The syllabus with its first 30 topics as the core, and model answers for every other topic.</summary>
    public static Syllabus WithCore { get; } = Syllabus with
    {
        Topics =
        [
            .. Syllabus.Topics.Select((topic, index) =>
                topic with { IsCore = index < 30, HasModelAnswer = index % 2 == 0 }),
        ],
    };

    /// <summary>Each module's topics, in teaching order.</summary>
    public static ImmutableArray<ImmutableArray<SyllabusTopic>> Modules { get; } =
    [
        .. Lines["topic"].OrderBy(words => Number(words[4])).GroupBy(words => words[2], Topic)
            .Select(module => module.ToImmutableArray()),
    ];

    public static string Beside(string name, [CallerFilePath] string thisFile = "") =>
        Path.Combine(Path.GetDirectoryName(thisFile)!, name);

    private static SyllabusTopic Topic(string[] words) => new(
        words[1],
        Number(words[3]),
        Number(words[4]),
        [
            .. words[6..].Select(pair => pair.Split(':')).Select((pair, index) =>
                new SyllabusQuestion($"{words[1]}#{index}", Number(pair[0]), Number(pair[1]))),
        ],
        words[5] == "-" ? null : words[5])
    {
        HasModelAnswer = true,
    };

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);
}

using Interview.Architecture.Tests;
using Interview.Playback.Narrators;
using Interview.Playback.Narrators.Races;
using Interview.Playback.Playground.Programs;
using Interview.Questions.Runs;
using Interview.Simulation.Programs;
using Interview.Simulation.Races;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Tests.Programs;
using Markdig;
using Markdig.Syntax;

namespace Interview.Conformance.Tests.Races;

/// <summary>The programs of the race scenarios, the playground, and the content that a real system can run.</summary>
internal static class ShippedPrograms
{
    /// <summary>Higher settings change only a program's constants.</summary>
    private const int MaxNumber = 5;

    public static IReadOnlyList<ConcurrentProgram> All { get; } =
    [
        .. ProgramExamples.All.Select(example => example.Text).Concat(ListFences()).SelectMany(AtEachLevel)
            .Concat(ScenarioCatalog.All.Where(RaceNarrator.Narrates).SelectMany(ListPrograms))
            .Concat(ListQuestionPrograms())
            .DistinctBy(ProgramText.Print)
            .Where(program => RaceScript.Create(RaceRun.Start(RaceRun.CreateSystem(program), [])) is not null),
    ];

    /// <summary>Lists a program as it's written, and then at each other level at which it's valid.</summary>
    public static IEnumerable<ConcurrentProgram> AtEachLevel(string text) => Anomalies.Levels
        .Select(level => TryParse(Anomalies.Levels.Aggregate(text, (changed, old) =>
            changed.Replace($"begin {old}", $"begin {level}", StringComparison.Ordinal))))
        .OfType<ConcurrentProgram>()
        .Prepend(ProgramText.Parse(text))
        .DistinctBy(ProgramText.Print);

    public static IEnumerable<ProgramSetup> ListQuestionSetups() => ShippedContent.Bank.Questions
        .SelectMany(question => question.Run?.Options.DefaultIfEmpty(question.Run.Original) ?? [])
        .SelectMany(option => option.Cases.OfType<ProgramSetup>())
        .DistinctBy(setup => (setup.Program, setup.Order));

    private static ConcurrentProgram? TryParse(string text)
    {
        try
        {
            return ProgramText.Parse(text);
        }
        catch (FormatException)
        {
            return null;
        }
    }

    private static IEnumerable<string> ListFences() => Repository.Files("content", "*.md")
        .Select(File.ReadAllText)
        .Where(text => text.Contains("```race", StringComparison.Ordinal))
        .SelectMany(text => Markdown.Parse(text).Descendants<FencedCodeBlock>())
        .Where(block => block.Info == "race")
        .Select(block => block.Lines.ToString());

    private static IEnumerable<ConcurrentProgram> ListQuestionPrograms() =>
        ListQuestionSetups().Where(setup => setup.Order is null).Select(setup => ProgramText.Parse(setup.Program));

    private static IEnumerable<ConcurrentProgram> ListPrograms(IScenario scenario)
    {
        // A narrator needs a run, which can be slow, but its program depends only on the settings.
        var run = scenario.Run(Settings.Read(scenario, "").Settings, seed: 1);
        IEnumerable<string> queries = [""];
        foreach (var parameter in scenario.Parameters)
        {
            queries = queries.SelectMany(
                _ => ListValues(parameter), (rest, value) => $"{rest}&{parameter.Name}={value}");
        }

        return queries.Select(query => Settings.Read(scenario, query[1..]).Settings)
            .Select(settings => ((RaceNarrator)Narrator.Create(story: null, settings, run)).Text)
            .Distinct()
            .Select(ProgramText.Parse);
    }

    private static IEnumerable<string> ListValues(Parameter parameter) => parameter switch
    {
        OneOf choice => choice.Values,
        Switch => [Switch.On, Switch.Off],
        WholeNumber number => Enumerable.Range(number.Min, number.Max - number.Min + 1)
            .Where(value => value <= MaxNumber || value == number.Default)
            .Select(value => $"{value}"),
        _ => throw new NotSupportedException($"List the values of {parameter.Name}."),
    };
}

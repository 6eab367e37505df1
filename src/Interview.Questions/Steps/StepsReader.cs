using System.Collections.Immutable;
using Interview.Questions.Checking;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Open;
using Interview.Questions.Reading;
using Interview.Questions.Situations;

namespace Interview.Questions.Steps;

/// <summary>Reads a topic's file in <c>steps/</c>. Nothing runs.</summary>
internal static class StepsReader
{
    public const string Folder = "steps";

    private const string OutageKey = "counts-outage";

    public static ReadSteps Read(string topic, BankFile file, Registers registers)
    {
        registers.Topic(topic, line: 1, file.Faults);
        if (YamlReader.ReadFile(file) is not { } map)
        {
            return new ReadSteps(topic, file.Path, Steps: null, Questions: []);
        }

        var fields = new Fields(map, file.Faults, ["say", "cue", "questions", "break"]);
        var questions = fields.Texts("questions");
        var steps = new TopicSteps(
            fields.Text("say"),
            fields.Text("cue"),
            [.. questions.Select(id => id.Value)],
            fields.Map("break") is { } challenge ? ReadChallenge(challenge, file.Faults) : null);
        return new ReadSteps(topic, file.Path, file.Faults.IsEmpty ? steps : null, questions);
    }

    /// <summary>Reports the listed questions that Answer can't ask.</summary>
    public static ImmutableArray<Fault> CheckQuestions(ReadSteps read, ContentFiles<ReadQuestion> questions)
    {
        var faults = new FaultList(read.Path);
        foreach (var id in read.Questions)
        {
            var question = questions.Find(id.Value)?.Question;
            if (question is null or OpenQuestion or CodeQuestion or { IsRetired: true } || question.Topic != read.Topic)
            {
                faults.Add(id.Line, $"\"{id.Value}\" isn't a closed question on this topic.", "Name one.");
            }
        }

        return faults.ToImmutableArray();
    }

    private static BreakChallenge? ReadChallenge(YamlMap map, FaultList faults)
    {
        var fields = new Fields(
            map, faults, [.. ScenarioPromptReader.Keys.Remove("require", StringComparer.Ordinal), OutageKey]);
        var prompt = new ScenarioPromptReader(fields, faults).ReadSetup(inherited: null);
        var countsOutage = fields.IsTrue(OutageKey);
        if (!faults.IsEmpty)
        {
            return null;
        }

        var links = prompt.ListCombinations().Select(options => prompt.GetLink(options)).Prepend(prompt.Scenario!);
        if (links.SelectMany(link => ScenarioLink.FindProblems(link)).FirstOrDefault() is { } problem)
        {
            faults.Add(map.Line, problem, "Correct the settings.");
            return null;
        }

        var settings = ScenarioLink.Read(prompt.Scenario!).Settings;
        var start = prompt.ListCombinations()
            .FirstOrDefault(options => ScenarioLink.Read(prompt.GetLink(options)).Settings.Equals(settings));
        if (start.IsDefault)
        {
            faults.Add(map.Line, "The controls don't offer the scenario's settings.", "Add them as options.");
            return null;
        }

        return new BreakChallenge(prompt, start, countsOutage, map.Line);
    }
}

/// <summary>The result of parsing a topic's steps.</summary>
/// <param name="Steps">Null if the file has errors.</param>
/// <param name="Questions">The questions that it lists, with their lines.</param>
internal sealed record ReadSteps(string Topic, string Path, TopicSteps? Steps, ImmutableArray<YamlText> Questions);

using System.Collections.Immutable;
using Interview.Questions.Reading;

namespace Interview.Questions.Situations;

/// <summary>Reads a topic's file in <c>situations/</c>. Nothing runs.</summary>
internal sealed class SituationsReader(string topic, FaultList faults, ContentFiles<ReadQuestion> questions)
{
    private const int TakeCount = 2;
    private const int MinPoints = 3;
    private const int MaxPoints = 4;

    public static ReadSituations Read(
        string topic, BankFile file, Registers registers, ContentFiles<ReadQuestion> questions)
    {
        registers.Topic(topic, line: 1, file.Faults);
        if (YamlReader.ReadFile(file) is not { } map)
        {
            return new ReadSituations(file.Path, Situations: null, Lines: []);
        }

        var fields = new Fields(map, file.Faults, ["points", "say", "takes"]);
        var scripts = new SituationsReader(topic, file.Faults, questions).ReadScripts(fields);
        var situations = file.Faults.IsEmpty ? new TopicSituations(topic, scripts) : null;
        return new ReadSituations(file.Path, situations, [.. fields.Maps("takes").Select(take => take.Line)]);
    }

    private ImmutableArray<TakeScript> ReadScripts(Fields fields)
    {
        ImmutableArray<string> points = [.. fields.Texts("points").Select(point => point.Value)];
        if (points.Length is < MinPoints or > MaxPoints)
        {
            faults.Add(
                fields.LineOf("points"),
                $"The topic has {points.Length} points.",
                $"Write {MinPoints} or {MaxPoints}.");
        }

        var line = fields.Text("say");
        var takes = fields.Maps("takes");
        var scripts = takes.Select(take => ReadScript(take, points, line)).OfType<TakeScript>().ToImmutableArray();
        var idCount = scripts.DistinctBy(script => script.Id, StringComparer.Ordinal).Count();
        if (takes.Length != TakeCount || idCount != scripts.Length)
        {
            faults.Add(fields.LineOf("takes"), "The topic doesn't have two different takes.", "Write exactly two.");
        }

        return scripts;
    }

    private TakeScript? ReadScript(YamlMap take, ImmutableArray<string> points, string line)
    {
        if (HasKey(take, "question"))
        {
            var id = new Fields(take, faults, ["question"]).Text("question");
            var prompt = ChoicePromptReader.FromQuestion(questions.Find(id)?.Question, topic);
            if (prompt is null)
            {
                faults.Add(take.Line, $"\"{id}\" isn't a fixed single-choice question on this topic.", "Name one.");
                return null;
            }

            return new TakeScript(id, prompt, Harder: null, points, line);
        }

        if (HasKey(take, "options"))
        {
            var choice = new Fields(take, faults, ["id", .. ChoicePromptReader.Keys]);
            return new TakeScript(ReadId(choice), ChoicePromptReader.Read(choice, faults), Harder: null, points, line);
        }

        var fields = new Fields(take, faults, ["id", "harder", .. ScenarioPromptReader.Keys]);
        var first = new ScenarioPromptReader(fields, faults).Read(inherited: null);
        if (fields.Map("harder") is not { } harder)
        {
            fields.ReportMissing("harder");
            return null;
        }

        var second = new ScenarioPromptReader(new Fields(harder, faults, ScenarioPromptReader.Keys), faults)
            .Read(first);
        return new TakeScript(ReadId(fields), first, second, points, line);
    }

    private static bool HasKey(YamlMap map, string key) => map.Entries.Any(entry => entry.Key == key);

    private string ReadId(Fields take)
    {
        var id = take.Text("id");
        if (id.Length > 0 && !Slug.Is(id))
        {
            faults.Add(take.LineOf("id"), $"\"{id}\" can't be an ID.", "Use a-z, 0-9 and hyphens.");
        }

        return id;
    }
}

/// <summary>The result of parsing a topic's situations.</summary>
/// <param name="Situations">Null if the file has errors.</param>
/// <param name="Lines">The line on which each take starts.</param>
internal sealed record ReadSituations(string Path, TopicSituations? Situations, ImmutableArray<int> Lines);

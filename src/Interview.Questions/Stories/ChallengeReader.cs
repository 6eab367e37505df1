using System.Collections.Immutable;
using System.Globalization;
using Interview.Questions.Reading;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Questions.Stories;

/// <summary>Reads the <c>challenges</c> key of a scenario's file.</summary>
internal sealed class ChallengeReader(IScenario scenario, FaultList faults)
{
    private const int MaxIdLength = 40;
    private const int MaxVariants = 64;
    private const string Selected = "selected";
    private static readonly string[] Subjects = ["setting", "fact", "invariant", "order", "lamport-gap"];

    public ImmutableArray<Challenge> ReadAll(Fields story)
    {
        var challenges = story.Maps("challenges").Select(Read).ToImmutableArray();
        var ids = new HashSet<string>(StringComparer.Ordinal);
        foreach (var challenge in challenges)
        {
            var isNew = ids.Add(challenge.Id);
            if (!isNew || !IsValidId(challenge.Id))
            {
                faults.Add(
                    challenge.Line,
                    $"The challenge ID \"{challenge.Id}\" is invalid or already in use.",
                    $"Use up to {MaxIdLength} lowercase letters, digits, and hyphens.");
            }
        }

        return challenges;
    }

    private static bool IsValidId(string id) =>
        id.Length <= MaxIdLength
        && id.All(character => character is (>= 'a' and <= 'z') or (>= '0' and <= '9') or '-');

    private Challenge Read(YamlMap map)
    {
        var fields = new Fields(map, faults, ["id", "goal", "free", "require", "solution", Selected, "lesson"]);
        var solution = Settings.Read(scenario, fields.Text("solution"));
        foreach (var notice in solution.Notices)
        {
            faults.Add(fields.LineOf("solution"), notice, "Correct the solution.");
        }

        var entries = fields.Texts("free").ToList();
        var free = entries.Select(entry => ReadFreeSetting(entry.Value, entry.Line)).ToList();
        return new Challenge(
            fields.Text("id"),
            fields.Text("goal"),
            fields.Text("lesson"),
            solution.Settings,
            scenario.Parameters.RemoveAll(free.Contains),
            [.. fields.Maps("require").Select(ReadCondition).OfType<ChallengeCondition>()],
            map.Line)
        {
            SolutionSelection = fields.OptionalText(Selected) ?? "",
            StartingValues = [.. entries.Select(entry => entry.Value).Where(entry => entry.Contains('='))],
        };
    }

    /// <summary>Reads a name, which may have a starting value, as in <c>w=1</c>.</summary>
    private Parameter? ReadFreeSetting(string entry, int line)
    {
        var parameter = FindParameter(entry.Split('=')[0], line);
        if (parameter is not null && entry.Contains('='))
        {
            foreach (var notice in Settings.Read(scenario, entry).Notices)
            {
                faults.Add(line, notice, "Correct the starting value.");
            }
        }

        return parameter;
    }

    private ChallengeCondition? ReadCondition(YamlMap map)
    {
        var fields = new Fields(map, faults, [.. Subjects, "is", "for-every", "hint"]);
        var subjects = Subjects.Where(fields.Has).ToList();
        if (subjects.Count != 1)
        {
            faults.Add(map.Line, "A requirement needs exactly one subject.", "Add setting, fact, or invariant.");
            return null;
        }

        var subject = subjects[0];
        var name = fields.Text(subject);
        var getValue = FindGetter(subject, name);
        if (getValue is null)
        {
            faults.Add(map.Line, $"The scenario has no {subject} \"{name}\".", "Correct the name.");
            return null;
        }

        try
        {
            var expected = FactCondition.Read(new FactDefinition(name, name, "", ""), fields.Text("is"));
            return new ChallengeCondition(getValue, expected, ReadVariants(fields), fields.Text("hint"));
        }
        catch (FormatException exception)
        {
            faults.Add(map.Line, exception.Message, "Write a value, or a comparison such as \">= 2\".");
            return null;
        }
    }

    private ChallengeValueGetter? FindGetter(string subject, string name) => subject switch
    {
        "setting" when scenario.Parameters.Any(parameter => parameter.Name == name) =>
            (settings, _, _) => new WordValue(settings.Text(name)),
        "fact" when scenario.Facts.Any(fact => fact.Name == name) => (_, run, _) => run.Find(name)!.Value,
        "invariant" when scenario.Invariants.Any(invariant => invariant.Name == name) =>
            (_, run, _) => GetVerdict(run, name),
        "order" => (_, run, selection) => EventPairFacts.GetOrder(run.Trace, ChoosePair(name, selection)),
        "lamport-gap" => (_, run, selection) => EventPairFacts.GetLamportGap(run.Trace, ChoosePair(name, selection)),
        _ => null,
    };

    private static WordValue GetVerdict(ScenarioRun run, string invariant)
    {
        var holds = run.Verdicts.First(verdict => verdict.Invariant.Name == invariant).Holds;
        return new WordValue(holds ? "holds" : "breaks");
    }

    private static string ChoosePair(string name, string selection) => name == Selected ? selection : name;

    private ImmutableArray<KeyValuePair<string, string>> ReadVariants(Fields fields)
    {
        var line = fields.LineOf("for-every");
        var name = fields.OptionalText("for-every");
        if (name is null)
        {
            return [];
        }

        var parameter = FindParameter(name, line);
        if (parameter is null)
        {
            return [];
        }

        var values = parameter switch
        {
            Switch => [Switch.Off, Switch.On],
            OneOf choice => choice.Values,
            WholeNumber range when range.Max - range.Min < MaxVariants =>
            [
                .. Enumerable.Range(range.Min, range.Max - range.Min + 1)
                    .Select(value => value.ToString(CultureInfo.InvariantCulture)),
            ],
            _ => [],
        };
        if (values.IsEmpty)
        {
            faults.Add(line, $"\"{name}\" has too many values to try.", $"Name a setting with at most {MaxVariants}.");
        }

        return [.. values.Select(value => KeyValuePair.Create(name, value))];
    }

    private Parameter? FindParameter(string name, int line)
    {
        var parameter = scenario.Parameters.FirstOrDefault(parameter => parameter.Name == name);
        if (parameter is null)
        {
            faults.Add(line, $"The scenario has no setting \"{name}\".", "Correct the name.");
        }

        return parameter;
    }
}

using System.Collections.Immutable;
using Interview.Questions.Reading;

namespace Interview.Questions.Runs;

/// <summary>Combines the keys of a run, an option, and a case into the one thing that runs.</summary>
internal sealed class SetupReader(Fields question, Fields run, FaultList faults)
{
    private const int MaxOrderLength = 64;

    public static IEnumerable<YamlEntry> ListValues(Fields layer) => layer.Map("with")?.Entries ?? [];

    /// <summary>Reads a setup. Of several values for one name, the first counts.</summary>
    /// <param name="overrides">Values that come before those of all layers.</param>
    public RunSetup Read(Fields[] layers, ImmutableArray<YamlEntry> overrides)
    {
        var values = overrides.Concat(layers.SelectMany(ListValues))
            .DistinctBy(entry => entry.Key, StringComparer.Ordinal)
            .ToDictionary(entry => entry.Key, GetText, StringComparer.Ordinal);
        RunSetup setup = run.OptionalText("model") switch
        {
            HistorySetup.Model => HistorySetup.Read(CreateFields(values, HistorySetup.Keys)),
            ElectionSetup.Model => ElectionSetup.Read(CreateFields(values, ElectionSetup.Keys)),
            RaftLogSetup.Model => RaftLogSetup.Read(CreateFields(values, RaftLogSetup.Keys)),
            SandboxSetup.Model => SandboxSetup.Read(CreateFields(values, SandboxSetup.Keys)),
            _ when run.Has("program") => new ProgramSetup(ReadTemplate(values), ReadOrder(layers)),
            _ => ReadScenario(values),
        };
        return setup with { Headline = FindText(layers, "headline") };
    }

    /// <summary>Reports each value that the program, if there is one, doesn't use.</summary>
    public void CheckNames(IEnumerable<Fields> layers)
    {
        if (run.OptionalText("program") is not { } program)
        {
            return;
        }

        var values = layers.SelectMany(ListValues).ToList();
        var texts = values.Select(entry => GetText(entry).Value).Append(program);
        var usedNames = texts.SelectMany(ProgramTemplate.ListNames);
        foreach (var entry in values.ExceptBy(usedNames, entry => entry.Key, StringComparer.Ordinal))
        {
            faults.Add(entry.Line, $"The program doesn't use ${entry.Key}.", "Correct the name, or remove it.");
        }
    }

    private static YamlText GetText(YamlEntry entry) => entry.Value as YamlText ?? new YamlText(entry.Line, "");

    private static bool IsValidOrder(string order) =>
        order.Length <= MaxOrderLength && order.All(letter => letter is >= 'A' and <= 'D');

    private static string? FindText(IEnumerable<Fields> layers, string key) =>
        layers.FirstOrDefault(layer => layer.Has(key))?.Text(key);

    private Fields CreateFields(Dictionary<string, YamlText> values, IEnumerable<string> known)
    {
        var entries = values.Select(value => new YamlEntry(value.Value.Line, value.Key, value.Value));
        return new Fields(new YamlMap(run.LineOf("model"), [.. entries]), faults, known);
    }

    private ScenarioSetup ReadScenario(Dictionary<string, YamlText> values)
    {
        values.Remove(ScenarioSetup.SelectionKey, out var selection);
        var linkParts = question.Text("scenario").Split('?', '&');
        var ownSettings = values.Select(setting => $"{setting.Key}={setting.Value.Value}");
        var inheritedSettings = linkParts.Skip(1).Where(setting => !values.ContainsKey(setting.Split('=')[0]));
        return new ScenarioSetup($"{linkParts[0]}?{string.Join('&', ownSettings.Concat(inheritedSettings))}")
        {
            Selection = selection?.Value ?? "",
        };
    }

    private ProgramTemplate ReadTemplate(Dictionary<string, YamlText> values)
    {
        var line = run.LineOf("program");
        var template = new ProgramTemplate(run.FindText("program") ?? new YamlText(line, ""), values);
        foreach (var name in template.ListMissingNames())
        {
            faults.Add(line, $"${name} has no value.", "Give it one under the run's with.");
        }

        return template;
    }

    private string? ReadOrder(Fields[] layers)
    {
        var order = FindText(layers, "order");
        if (order is not null && !IsValidOrder(order))
        {
            var line = Array.Find(layers, layer => layer.Has("order"))!.LineOf("order");
            faults.Add(line, "An order isn't valid.", "Write one letter per step, such as ABAB.");
        }

        return order;
    }
}

using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Interview.Questions.Families;
using Interview.Questions.Reading;
using Interview.Simulation.Programs;

namespace Interview.Questions.Runs;

/// <summary>Reads a question's <c>run</c>. Nothing runs until it's needed.</summary>
internal sealed partial class RunReader
{
    public const string Key = "run";

    private const int MaxCases = 4;
    private const int MaxLabelLength = 20;
    private const int MaxOrderLength = 64;

    private static readonly string[] SetupKeys = ["with", "order", "headline"];
    private static readonly string[] OptionKeys = ["tab", .. SetupKeys, "always", "sometimes", "waits"];

    private static readonly string[] RunKeys =
    [
        "program", .. SetupKeys, SlotReader.Key, "cases", "options",
        "goal", "symptom", "always", "sometimes", "answer", "best",
    ];

    private readonly Fields _question;
    private readonly Fields _run;
    private readonly List<Fields> _cases;
    private readonly List<Fields> _options;
    private readonly FaultList _faults;

    private RunReader(Fields question, YamlMap run, FaultList faults)
    {
        _question = question;
        _faults = faults;
        _run = new Fields(run, faults, RunKeys);
        _cases = [.. _run.Maps("cases").Select(map => new Fields(map, faults, ["name", .. SetupKeys]))];
        _options = [.. _run.Maps("options").Select(map => new Fields(map, faults, OptionKeys))];
    }

    /// <summary>Returns null if the question has no run.</summary>
    public static QuestionRun? Read(Fields question, FaultList faults) =>
        question.Map(Key) is { } run ? new RunReader(question, run, faults).Read() : null;

    [GeneratedRegex(@"\$[a-z]\w*", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex VariableRegex();

    private static IEnumerable<YamlEntry> ListValues(Fields layer) => layer.Map("with")?.Entries ?? [];

    private static string GetText(YamlEntry entry) => (entry.Value as YamlText)?.Value ?? "";

    private static string? FindText(IEnumerable<Fields> layers, string key) =>
        layers.FirstOrDefault(layer => layer.Has(key))?.Text(key);

    private QuestionRun? Read()
    {
        if (FindProblem() is var (problem, advice))
        {
            _faults.Add(_question.LineOf(Key), problem, advice);
            return null;
        }

        if (_run.OptionalText("program") is { } program)
        {
            CheckNames(program);
        }

        var original = new OptionRun(ReadCases(_run))
        {
            Always = _run.OptionalText("always"),
            Sometimes = _run.OptionalText("sometimes"),
            Waits = true,
        };
        var options = _options.Select(ReadOption);
        return new QuestionRun(_question.LineOf(Key), original, [.. options], SlotReader.Read(_run, _faults))
        {
            Answer = _run.OptionalText("answer"),
            Goal = _run.OptionalText("goal"),
            BetterStep = _run.OptionalText("best") switch { "smallest" => -1, "largest" => 1, _ => null },
        };
    }

    private (string Problem, string Advice)? FindProblem() => true switch
    {
        _ when !_run.Has("program") && !_question.Has("scenario") =>
            ("There's nothing to run.", "Give the run a program, or the question a scenario."),
        _ when _run.Has("program") && _question.Has(FamilyReader.Vary) =>
            ("A question with varied numbers can't run a program.", "Use a scenario, or remove vary."),
        _ when _run.Has("goal") && _run.Has("symptom") => ("The run has both a goal and a symptom.", "Remove one."),
        _ when _options.CountBy(option => option.Text("tab"), StringComparer.Ordinal).Any(tab => tab.Value > 1) =>
            ("Two tabs have the same name.", "Rename one."),
        _ when _cases.Count > MaxCases => ("The run has too many cases.", $"Give at most {MaxCases}."),
        _ when _run.OptionalText("best") is not (null or "smallest" or "largest") =>
            ("The value of best is unknown.", "Write smallest or largest."),
        _ => null,
    };

    private OptionRun ReadOption(Fields option)
    {
        var label = option.Text("tab");
        if (label.Length > MaxLabelLength)
        {
            _faults.Add(option.LineOf("tab"), "The tab's name is too long.", $"Use up to {MaxLabelLength} characters.");
        }

        if (option.Has("always") || option.Has("sometimes"))
        {
            return new OptionRun(ReadCases(option, _run))
            {
                Label = label,
                Always = option.OptionalText("always"),
                Sometimes = option.OptionalText("sometimes"),
                Waits = !option.Has("waits") || option.IsTrue("waits"),
            };
        }

        var symptom = _run.OptionalText("symptom");
        return new OptionRun(option.Has("with") || option.Has("order") ? ReadCases(option, _run) : [])
        {
            Label = label,
            Role = symptom is null ? OptionRole.Fix : OptionRole.Explanation,
            Always = symptom is null ? _run.OptionalText("goal") ?? RunResult.Holds : null,
            Sometimes = symptom,
            Waits = option.IsTrue("waits"),
        };
    }

    /// <summary>A case overrides an option, which overrides the run, so no option can opt out of a case.</summary>
    private ImmutableArray<RunSetup> ReadCases(params Fields[] layers) => _cases.Count == 0
        ? [ReadSetup(layers)]
        : [.. _cases.Select(fields => ReadSetup([fields, .. layers]) with { Case = fields.Text("name") })];

    private RunSetup ReadSetup(Fields[] layers)
    {
        var values = layers.SelectMany(ListValues)
            .DistinctBy(entry => entry.Key, StringComparer.Ordinal)
            .ToDictionary(entry => entry.Key, GetText, StringComparer.Ordinal);
        var headline = FindText(layers, "headline");
        if (_run.OptionalText("program") is { } program)
        {
            // The second pass fills in the variables within values.
            return new ProgramSetup(Fill(Fill(program, values), values), ReadOrder(layers)) { Headline = headline };
        }

        var link = _question.Text("scenario").Split('?', '&');
        var settings = values.Select(value => $"{value.Key}={value.Value}")
            .Concat(link.Skip(1).Where(setting => !values.ContainsKey(setting.Split('=')[0])));
        return new ScenarioSetup($"{link[0]}?{string.Join('&', settings)}") { Headline = headline };
    }

    private void CheckNames(string program)
    {
        var values = _cases.Append(_run).Concat(_options).SelectMany(ListValues).ToList();
        var texts = values.Select(GetText).Append(program);
        var used = VariableRegex().Matches(string.Join(' ', texts)).Select(variable => variable.Value[1..]);
        foreach (var entry in values.ExceptBy(used, entry => entry.Key, StringComparer.Ordinal))
        {
            _faults.Add(entry.Line, $"The program doesn't use ${entry.Key}.", "Correct the name, or remove it.");
        }
    }

    private string? ReadOrder(Fields[] layers)
    {
        var order = FindText(layers, "order");
        if (order is not null && (order.Length > MaxOrderLength || order.Any(letter => letter is < 'A' or > 'D')))
        {
            _faults.Add(_question.LineOf(Key), "An order isn't valid.", "Write one letter per step, such as ABAB.");
        }

        return order;
    }

    /// <summary>Replaces each variable. It stops adding text once the parser will reject the length.</summary>
    private string Fill(string program, Dictionary<string, string> values)
    {
        var added = 0;
        return VariableRegex().Replace(program, variable =>
        {
            if (!values.TryGetValue(variable.Value[1..], out var value))
            {
                _faults.Add(_run.LineOf("program"), $"{variable} has no value.", "Give it one under the run's with.");
            }

            var text = added > ProgramText.MostCharacters ? "" : value ?? "";
            added += text.Length;
            return text;
        });
    }
}

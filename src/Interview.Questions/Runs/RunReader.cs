using System.Collections.Immutable;
using Interview.Questions.Families;
using Interview.Questions.Pictures;
using Interview.Questions.Reading;

namespace Interview.Questions.Runs;

/// <summary>Reads a question's <c>run</c>, and its options' entries. Nothing runs until it's needed.</summary>
internal sealed class RunReader
{
    public const string Key = "run";

    private const string TrueWith = "true-with";
    private const int MaxCases = 4;
    private const int MaxSituationSteps = 6;
    private const int MaxLabelLength = 20;

    private static readonly string[] SetupKeys = ["with", "order", "headline"];
    private static readonly string[] OptionKeys = ["tab", .. SetupKeys, "always", "sometimes", TrueWith, "waits"];

    private static readonly string[] Models =
        [HistorySetup.Model, ElectionSetup.Model, RaftLogSetup.Model, SandboxSetup.Model];

    private static readonly string[] RunKeys =
    [
        "program", "model", .. SetupKeys, SlotReader.Key, "names", "situation", "cases", "options",
        "goal", "symptom", "always", "sometimes", "answer", "best", ShownFix.Key,
    ];

    private readonly Fields _question;
    private readonly Fields _run;
    private readonly List<Fields> _cases;
    private readonly List<Fields?> _options;
    private readonly bool _hasOptionBlocks;
    private readonly FaultList _faults;
    private readonly SetupReader _setups;

    private RunReader(Fields question, YamlMap run, List<YamlMap?> optionBlocks, FaultList faults)
    {
        _question = question;
        _faults = faults;
        _run = new Fields(run, faults, RunKeys);
        _cases = [.. _run.Maps("cases").Select(map => new Fields(map, faults, ["name", .. SetupKeys]))];
        _hasOptionBlocks = optionBlocks.Exists(block => block is not null);
        var entries = _hasOptionBlocks ? optionBlocks : [.. _run.Maps("options")];
        _options = entries.ConvertAll(map => map is null ? null : new Fields(map, faults, OptionKeys));
        _setups = new SetupReader(question, _run, faults);
    }

    /// <summary>Returns null if the question has no run.</summary>
    /// <param name="optionBlocks">Each option's <c>run</c> block, if it has one.</param>
    public static QuestionRun? Read(Fields question, List<YamlMap?> optionBlocks, FaultList faults) =>
        question.Map(Key) is { } run ? new RunReader(question, run, optionBlocks, faults).Read() : null;

    private QuestionRun? Read()
    {
        var error = FindSubjectProblem() ?? FindKeyProblem();
        if (error is not null)
        {
            _faults.Add(_question.LineOf(Key), error.Value.Problem, error.Value.Advice);
            return null;
        }

        _setups.CheckNames([.. _cases, _run, .. _options.OfType<Fields>()]);
        var original = new OptionRun(ReadCases(option: null))
        {
            Line = _question.LineOf(Key),
            Always = _run.OptionalText("always"),
            Sometimes = _run.OptionalText("sometimes"),
            Waits = true,
        };
        var options = _options.Select(option => option is null ? new OptionRun([]) : ReadOption(option));
        return new QuestionRun(_question.LineOf(Key), original, [.. options], SlotReader.Read(_run, _faults))
        {
            Answer = _run.OptionalText("answer"),
            Goal = _run.OptionalText("goal"),
            BetterStep = ReadBetterStep(),
            HasOptionBlocks = _hasOptionBlocks,
            ShowsFix = ShownFix.Read(_run, _faults),
            Names = ReadNames(_run, _faults),
            Situation = ReadSituation(),
            SituationSteps = ReadSituationSteps(),
        };
    }

    private int? ReadBetterStep() => _run.OptionalText("best") switch
    {
        "smallest" => -1,
        "largest" => 1,
        _ => null,
    };

    private (string Problem, string Advice)? FindSubjectProblem()
    {
        if (!_run.Has("program") && !_run.Has("model") && !_question.Has("scenario"))
        {
            return ("There's nothing to run.", "Give the run a program, or the question a scenario.");
        }

        if (_run.Has("program") && _run.Has("model"))
        {
            return ("The run has both a program and a model.", "Remove one.");
        }

        if (_run.OptionalText("model") is { } model && !Models.Contains(model, StringComparer.Ordinal))
        {
            return ("The model is unknown.", $"Write {string.Join(", ", Models[..^1])}, or {Models[^1]}.");
        }

        if (_run.Has("program") && _question.Has(FamilyReader.Vary))
        {
            return ("A question with varied numbers can't run a program.", "Use a scenario, or remove vary.");
        }

        return null;
    }

    private (string Problem, string Advice)? FindKeyProblem()
    {
        if (_run.Has("goal") && _run.Has("symptom"))
        {
            return ("The run has both a goal and a symptom.", "Remove one.");
        }

        if (_hasOptionBlocks && _run.Has("options"))
        {
            return ("The run lists options, and the options have run blocks.", "Move each entry to its option.");
        }

        var labels = _options.Select(option => option?.OptionalText("tab")).OfType<string>();
        var labelCounts = labels.CountBy(label => label, StringComparer.Ordinal);
        if (labelCounts.Any(count => count.Value > 1))
        {
            return ("Two tabs have the same name.", "Rename one.");
        }

        if (_cases.Count > MaxCases)
        {
            return ("The run has too many cases.", $"Give at most {MaxCases}.");
        }

        if (_run.OptionalText("best") is not (null or "smallest" or "largest"))
        {
            return ("The value of best is unknown.", "Write smallest or largest.");
        }

        return null;
    }

    private OptionRun ReadOption(Fields option)
    {
        var label = option.OptionalText("tab") ?? "";
        if (label.Length > MaxLabelLength)
        {
            _faults.Add(option.LineOf("tab"), "The tab's name is too long.", $"Use up to {MaxLabelLength} characters.");
        }

        if (option.Has("always") || option.Has("sometimes"))
        {
            return ReadPrediction(option, label);
        }

        if (option.Has(TrueWith))
        {
            _faults.Add(option.LineOf(TrueWith), $"Only a prediction can have {TrueWith}.", "Add always or sometimes.");
        }

        var symptom = _run.OptionalText("symptom");
        var isFix = symptom is null;
        var canRun = option.Has("with") || option.Has("order");
        return new OptionRun(canRun ? ReadCases(option) : [])
        {
            Label = label,
            Line = option.LineOf("tab"),
            Role = isFix ? OptionRole.Fix : OptionRole.Explanation,
            Always = isFix ? ReadGoal() : null,
            Sometimes = symptom,
            Waits = option.IsTrue("waits"),
            Changes = [.. SetupReader.ListValues(option)],
        };
    }

    private string ReadGoal() => _run.OptionalText("goal") ?? RunResult.Holds;

    private OptionRun ReadPrediction(Fields option, string label) => new(ReadCases(option))
    {
        Label = label,
        Line = option.LineOf("tab"),
        Always = option.OptionalText("always"),
        Sometimes = option.OptionalText("sometimes"),
        Waits = !option.Has("waits") || option.IsTrue("waits"),
        Changes = [.. SetupReader.ListValues(option)],
        WhatIf = ReadWhatIf(option),
    };

    private OptionRun? ReadWhatIf(Fields option)
    {
        if (option.Map(TrueWith) is not { } changes)
        {
            return null;
        }

        if (_run.Has("program") || _run.OptionalText("model") is not (null or SandboxSetup.Model))
        {
            var problem = $"Only a scenario's or the sandbox's settings can be in {TrueWith}.";
            _faults.Add(option.LineOf(TrueWith), problem, "Remove it.");
            return null;
        }

        return new OptionRun([.. ReadCases(option, changes.Entries).Select(setup => setup with { Headline = null })])
        {
            Line = option.LineOf(TrueWith),
            Always = option.OptionalText("always"),
            Sometimes = option.OptionalText("sometimes"),
        };
    }

    /// <summary>A case overrides an option, which overrides the run, so no option can opt out of a case.</summary>
    private ImmutableArray<RunSetup> ReadCases(Fields? option, params ImmutableArray<YamlEntry> overrides)
    {
        Fields[] layers = option is null ? [_run] : [option, _run];
        if (_cases.Count == 0)
        {
            return [_setups.Read(layers, overrides)];
        }

        var setups = new List<RunSetup>();
        foreach (var runCase in _cases)
        {
            var setup = _setups.Read([runCase, .. layers], overrides);
            setups.Add(setup with { Case = runCase.Text("name") });
        }

        return [.. setups];
    }

    private ImmutableArray<SituationStep> ReadSituationSteps()
    {
        if (!_run.IsList("situation"))
        {
            return [];
        }

        var steps = _run.Texts("situation")
            .Select(text => text.Value.Split(':', 2, StringSplitOptions.TrimEntries))
            .Select(parts => new SituationStep(parts[0], parts.ElementAtOrDefault(1) ?? ""))
            .ToImmutableArray();
        var parties = steps.DistinctBy(step => step.Party, StringComparer.Ordinal).Count();
        var hasBlank = steps.Any(step => step.Party.Length == 0 || step.Action.Length == 0);
        if (hasBlank || parties is not (2 or 3) || steps.Length > MaxSituationSteps)
        {
            _faults.Add(
                _run.LineOf("situation"),
                "The situation can't be drawn.",
                $"List up to {MaxSituationSteps} steps by two or three parties, like \"Worker A: Takes the lock\".");
        }

        return steps;
    }

    private RunSetup? ReadSituation()
    {
        if (_run.IsList("situation") || _run.OptionalText("situation") is not { } caption)
        {
            return null;
        }

        var setup = _setups.Read([_run], overrides: []);
        if (setup is ScenarioSetup or RaftLogSetup)
        {
            return setup with { Headline = caption };
        }

        _faults.Add(_run.LineOf("situation"), "This run has no picture of its start.", "List the steps.");
        return null;
    }

    /// <summary>Reads <c>names</c>, the words that replace a picture's own.</summary>
    public static Dictionary<string, string> ReadNames(Fields run, FaultList faults)
    {
        var names = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var entry in run.Map("names")?.Entries ?? [])
        {
            if (entry is { Key.Length: > 0, Value: YamlText text })
            {
                names[entry.Key] = text.Value;
            }
            else
            {
                faults.Add(entry.Line, "A name isn't a pair of texts.", "Write the picture's words: your words.");
            }
        }

        return names;
    }
}

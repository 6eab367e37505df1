using System.Collections.Immutable;
using Interview.Questions.Checking;
using Interview.Questions.Mocks;
using Interview.Questions.Reading;

namespace Interview.Questions.Scripts;

/// <summary>Reads one entry of a script's <c>curveballs</c>.</summary>
internal sealed class DrillReader(MockPrompt prompt, Fields entry, FaultList faults)
{
    public static readonly string[] Keys =
        ["needs", "cause", "model", "prediction", "variants", "fixes", "price", "slots", "dive", "point"];

    private const int MinWrongOptions = 2;

    private readonly List<RunClaim> _claims = [];

    public MockDrill Read()
    {
        var model = ReadMap("model", "cause", "price");
        var fixes = entry.Maps("fixes")
            .Select(fix => new Fields(fix, faults, ["fix", "outcome", "settings", "fact", "why", "heard"]))
            .ToList();
        var options = ReadOptions(fixes.Where(IsOption));
        var predictions = ReadPredictions();
        return new MockDrill
        {
            Run = prompt.Run ?? "",
            Needs = ReadPhrases(entry, "needs"),
            Cause = ReadPhrases(entry, "cause"),
            Price = ReadPhrases(entry, "price"),
            ModelCause = model?.OptionalText("cause"),
            ModelPrice = model?.OptionalText("price"),
            Predictions = predictions,
            Options = options,
            Claims = [.. _claims],
            Slots = SlotReader.Read(entry, faults),
            SlotsLine = entry.Has("slots") ? entry.LineOf("slots") : null,
        };
    }

    private ImmutableArray<DrillPrediction> ReadPredictions()
    {
        if (prompt.Run is null && (entry.Has("prediction") || entry.Has("variants")))
        {
            ReportMissingRun(entry.LineOf("prediction"), "prediction");
            return [];
        }

        string[] keys = ["ask", "right", "wrong", "answer", "headline", "why", "fact"];
        var first = ReadMap("prediction", keys) is { } map ? ReadPrediction(map, first: null) : null;
        var variants = entry.Maps("variants")
            .Select(variant => ReadPrediction(new Fields(variant, faults, [.. keys, "settings"]), first));
        ImmutableArray<DrillPrediction> predictions = [.. variants.Prepend(first).OfType<DrillPrediction>()];
        var rightAnswers = predictions.Select(prediction => prediction.Options[0]);
        if (rightAnswers.Distinct(StringComparer.Ordinal).Count() < predictions.Length)
        {
            faults.Add(entry.LineOf("variants"), "A variant repeats an earlier answer.", "Change its settings.");
        }

        return predictions;
    }

    /// <summary>A variant takes its formula and headline from the first prediction, unless it has its own.</summary>
    private DrillPrediction ReadPrediction(Fields prediction, DrillPrediction? first)
    {
        ImmutableArray<string> options = [prediction.Text("right"), .. CommonIntents.ReadValues(prediction, "wrong")];
        CheckOptions("prediction", options, wrongCount: options.Length - 1);
        var run = ReadRun(prediction) ?? prompt.Run!;
        var answer = prediction.OptionalText("answer") ?? first?.Answer;
        if (prediction.OptionalText("fact") is { } facts)
        {
            _claims.Add(new RunClaim(prediction.LineOf("fact"), run, facts));
        }
        else if (answer is null)
        {
            faults.Add(prediction.LineOf("right"), "Nothing ties this answer to its run.", "Add the key answer.");
        }

        return new DrillPrediction(prediction.Text("ask"), options, run)
        {
            Line = prediction.LineOf("right"),
            Answer = answer,
            Headline = prediction.OptionalText("headline") ?? first?.Headline,
            Why = prediction.OptionalText("why"),
        };
    }

    private ImmutableArray<FixOption> ReadOptions(IEnumerable<Fields> fixes)
    {
        var options = fixes.Select(ReadOption).ToImmutableArray();
        if (!options.IsEmpty)
        {
            CheckOptions("fixes", [.. options.Select(option => option.Text)], options.Count(option => !option.Holds));
        }

        return options;
    }

    private FixOption ReadOption(Fields fix)
    {
        var outcome = fix.Text("outcome");
        if (outcome is not ("holds" or "fails" or ""))
        {
            faults.Add(fix.LineOf("outcome"), $"The outcome is \"{outcome}\".", "Write holds or fails.");
        }

        var option = new FixOption(fix.Text("fix"), outcome == "holds", fix.Text("why"), ReadRun(fix));
        if (option.Run is not null)
        {
            _claims.Add(new RunClaim(fix.LineOf("outcome"), option.Run, fix.OptionalText("fact"), option.Holds));
        }

        return option;
    }

    private void CheckOptions(string key, ImmutableArray<string> options, int wrongCount)
    {
        if (wrongCount < MinWrongOptions || wrongCount == options.Length)
        {
            faults.Add(entry.LineOf(key), "There are too few options.", "Give at least one right and two wrong ones.");
        }

        if (options.Distinct(StringComparer.Ordinal).Count() < options.Length)
        {
            faults.Add(entry.LineOf(key), "Two options have the same text.", "Reword or remove one.");
        }
    }

    /// <summary>Applies a fix's or variant's settings to the drill's run.</summary>
    private string? ReadRun(Fields fix)
    {
        if (fix.OptionalText("settings") is not { } settings)
        {
            return null;
        }

        if (prompt.Run is null)
        {
            ReportMissingRun(fix.LineOf("settings"), "settings");
            return null;
        }

        var linkParts = prompt.Run.Split('?', '&');
        var merged = settings.Split('&').Concat(linkParts.Skip(1))
            .DistinctBy(pair => pair.Split('=')[0], StringComparer.Ordinal);
        var run = $"{linkParts[0]}?{string.Join('&', merged)}";
        var problems = ScenarioLink.FindProblems(run);
        foreach (var problem in problems)
        {
            faults.Add(fix.LineOf("settings"), problem, "Write what changes in the run, such as style=for-update.");
        }

        return problems.IsEmpty ? run : null;
    }

    private void ReportMissingRun(int line, string key) =>
        faults.Add(line, $"This drill has no run, which the key {key} needs.", "Remove it, or add a scenario.");

    private Fields? ReadMap(string key, params string[] keys) =>
        entry.Map(key) is { } map ? new Fields(map, faults, keys) : null;

    /// <summary>Stored snapshots also have fixes with only phrases, which are ignored.</summary>
    private static bool IsOption(Fields fix) => fix.Has("fix") || fix.Has("outcome");

    private static Phrases ReadPhrases(Fields fields, string key) => new(CommonIntents.ReadValues(fields, key));
}

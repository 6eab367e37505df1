using System.Collections.Immutable;
using Interview.Questions.Reading;
using Interview.Questions.Runs;

namespace Interview.Questions.Situations;

/// <summary>Reads a take that a scenario's runs decide, or its harder prompt.</summary>
internal sealed class ScenarioPromptReader(Fields prompt, FaultList faults)
{
    public static readonly ImmutableArray<string> Keys =
        ["scenario", SlotReader.Key, "names", "situation", "ask", "controls", "require", "lesson"];

    // These limits keep a prompt on one screen, and the search for what holds short.
    private const int MaxControls = 3;
    private const int MaxOptions = 6;
    private const int MaxCombinations = 40;
    private const int MaxRequirements = 3;
    private const int MaxCases = 64;

    /// <summary>Reads the prompt.</summary>
    /// <param name="inherited">The prompt whose scenario, words, and controls are the defaults, if any.</param>
    public DecisionPrompt Read(DecisionPrompt? inherited) =>
        ReadSetup(inherited) with { Requirements = ReadRequirements() };

    /// <summary>Reads everything but the requirements.</summary>
    public DecisionPrompt ReadSetup(DecisionPrompt? inherited)
    {
        var controls = Inherits("controls") ? inherited!.Controls : ReadControls();
        var situation = RichText.Of(prompt.Text("situation"));
        return new DecisionPrompt(situation, prompt.Text("ask"), controls, RichText.Of(prompt.Text("lesson")))
        {
            Scenario = Inherits("scenario") ? inherited!.Scenario : prompt.Text("scenario"),
            Slots = Inherits(SlotReader.Key) ? inherited!.Slots : SlotReader.Read(prompt, faults),
            Names = Inherits("names") ? inherited!.Names : RunReader.ReadNames(prompt, faults),
        };

        bool Inherits(string key) => inherited is not null && !prompt.Has(key);
    }

    private ImmutableArray<DecisionControl> ReadControls()
    {
        ImmutableArray<DecisionControl> controls = [.. (prompt.Map("controls")?.Entries ?? []).Select(ReadControl)];
        if (controls.Length is 0 or > MaxControls
            || controls.Aggregate(1L, (count, control) => count * control.Options.Length) > MaxCombinations)
        {
            faults.Add(
                prompt.LineOf("controls"),
                "The situation has no controls, or too many.",
                $"Write 1 to {MaxControls}, with at most {MaxCombinations} combinations.");
        }

        return controls;
    }

    private DecisionControl ReadControl(YamlEntry control)
    {
        var entries = (control.Value as YamlMap)?.Entries ?? [];
        ImmutableArray<ControlOption> options =
        [
            .. from entry in entries
               where entry.Value is YamlText
               select new ControlOption(RichText.Of(entry.Key), ((YamlText)entry.Value).Value),
        ];
        if (options.Length != entries.Length || options.Length is < 2 or > MaxOptions)
        {
            faults.Add(
                control.Line,
                $"The control \"{control.Key}\" doesn't have 2 to {MaxOptions} options with settings.",
                "Write each option as its label: its settings.");
        }

        return new DecisionControl(control.Key, options);
    }

    private ImmutableArray<Requirement> ReadRequirements()
    {
        var maps = prompt.Maps("require");
        if (maps.Length is 0 or > MaxRequirements)
        {
            faults.Add(
                prompt.LineOf("require"), $"There are {maps.Length} requirements.", $"Write 1 to {MaxRequirements}.");
        }

        return [.. maps.Select(ReadRequirement)];
    }

    private Requirement ReadRequirement(YamlMap map)
    {
        var fields = new Fields(map, faults, ["need", "cases", "always", "headline", "reply"]);
        ImmutableArray<string> cases = [.. fields.Texts("cases").Select(text => text.Value).DefaultIfEmpty("")];
        if (cases.Length > MaxCases)
        {
            faults.Add(fields.LineOf("cases"), $"There are {cases.Length} cases.", $"Keep at most {MaxCases}.");
        }

        return new Requirement(
            fields.Text("need"), cases, fields.Text("always"), fields.Text("headline"), fields.Text("reply"));
    }
}

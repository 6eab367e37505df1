using System.Collections.Immutable;
using Interview.Questions.Reading;
using Interview.Simulation.Scenarios;

namespace Interview.Questions.Claims;

/// <summary>Reads <c>claims.yaml</c>.</summary>
internal static class ClaimsReader
{
    /// <summary>The name of the file.</summary>
    public const string FileName = "claims.yaml";

    private static readonly ImmutableArray<string> Keys =
        ["title", "says", "scenario", "claimed", "varied", "invariant", "asks", "holds", "breaks"];

    /// <summary>Returns the valid claims, in file order.</summary>
    public static ImmutableArray<Claim> Read(BankFile file)
    {
        if (!file.IsReadable)
        {
            return [];
        }

        var root = YamlReader.Read(file.Text, linesBefore: 0, file.Faults);
        if (root is null)
        {
            return [];
        }

        var claims = new List<Claim>();
        foreach (var entry in root.Entries)
        {
            var faults = new FaultList(file.Path);
            var claim = ReadClaim(entry, faults);
            if (claim is not null && faults.IsEmpty)
            {
                claims.Add(claim);
            }

            file.Faults.Add(faults);
        }

        return [.. claims];
    }

    private static Claim? ReadClaim(YamlEntry entry, FaultList faults)
    {
        if (!Slug.Is(entry.Key))
        {
            faults.Add(
                entry.Line, $"The name \"{entry.Key}\" can't be used in a URL.", "Use a-z, 0-9 and hyphens.");
        }

        if (entry.Value is not YamlMap map)
        {
            faults.Add(
                entry.Line, $"The claim \"{entry.Key}\" has no keys.", "Write title, says and scenario below it.");
            return null;
        }

        var fields = new Fields(map, faults, Keys);
        var title = fields.Text("title");
        var says = fields.Text("says");
        var scenario = ReadScenario(fields, faults);
        if (scenario is null)
        {
            return null;
        }

        var settings = new ClaimSettings(scenario, fields, faults);
        var claimed = settings.ReadClaimed();
        var varied = settings.ReadVaried(claimed);
        var invariant = settings.ReadInvariant();
        var asks = fields.OptionalText("asks");
        var holds = settings.ReadExample("holds", claimed);
        var breaks = settings.ReadExample("breaks", claimed);
        return new Claim(entry.Key, title, says, scenario, claimed, varied, invariant, asks, holds, breaks)
        {
            Line = entry.Line,
        };
    }

    private static IScenario? ReadScenario(Fields fields, FaultList faults)
    {
        var name = fields.Text("scenario");
        var scenario = ScenarioCatalog.Find(name);
        if (scenario is null && name.Length > 0)
        {
            faults.Add(
                fields.LineOf("scenario"), $"There is no scenario \"{name}\".", "Choose a name from scenarios/.");
        }

        return scenario;
    }
}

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
        if (!file.IsReadable || YamlReader.Read(file.Text, linesBefore: 0, file.Faults) is not { } root)
        {
            return [];
        }

        var claims = new List<Claim>();
        foreach (var entry in root.Entries)
        {
            var faults = new FaultList(file.Path);
            if (ReadClaim(entry, faults) is { } claim && faults.IsEmpty)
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
        var scenario = fields.Text("scenario");
        if (ScenarioCatalog.Find(scenario) is { } found)
        {
            var settings = new ClaimSettings(found, fields, faults);
            var claimed = settings.ReadClaimed();
            return new Claim(
                entry.Key, title, says, found, claimed, settings.ReadVaried(claimed), settings.ReadInvariant(),
                fields.OptionalText("asks"),
                settings.ReadExample("holds", claimed),
                settings.ReadExample("breaks", claimed))
            {
                Line = entry.Line,
            };
        }

        if (scenario.Length > 0)
        {
            faults.Add(
                fields.LineOf("scenario"), $"There is no scenario \"{scenario}\".", "Choose a name from scenarios/.");
        }

        return null;
    }
}

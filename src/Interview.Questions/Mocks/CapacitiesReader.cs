using System.Collections.Immutable;
using Interview.Questions.Reading;
using Interview.Simulation.Designs;

namespace Interview.Questions.Mocks;

/// <summary>Reads the load that one machine of each kind can handle when a design runs.</summary>
internal static class CapacitiesReader
{
    public const string FileName = "capacities.yaml";

    public static ImmutableArray<SourcedCapacity> Read(BankFile file, Registers registers)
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

        var maps = new Fields(root, file.Faults, ["capacities"]).Maps("capacities");
        return [.. maps.Select(map => ReadCapacity(map, registers, file.Faults))];
    }

    private static SourcedCapacity ReadCapacity(YamlMap map, Registers registers, FaultList faults)
    {
        var fields = new Fields(map, faults, ["kind", "unit", "worst", "best", "basis", "sources"]);
        var worst = fields.ParseNumber("worst", fields.Text("worst"), min: 1);
        var best = fields.ParseNumber("best", fields.Text("best"), min: worst);
        var capacity = new Capacity(fields.OneOf<BoxKind>("kind"), fields.OneOf<LoadUnit>("unit"), new(best, worst));
        var basis = fields.Text("basis");
        var sources = fields.Has("sources") ? registers.ReadCitations(fields, faults) : [];
        return new SourcedCapacity(capacity, basis, sources);
    }
}

/// <summary>A capacity, and a sentence that says whether its best and worst cases are published or assumed.</summary>
public sealed record SourcedCapacity(Capacity Capacity, string Basis, ImmutableArray<Citation> Sources);

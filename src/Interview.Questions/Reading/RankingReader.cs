using System.Collections.Immutable;

namespace Interview.Questions.Reading;

/// <summary>Reads <c>ranking.yaml</c>, or the simpler <c>core.yaml</c>, whose topics belong to every round.</summary>
internal static class RankingReader
{
    public const string FileName = "ranking.yaml";
    public const string CoreFileName = "core.yaml";

    public static ImmutableArray<RankedTopic> Read(BankFile file, Registers registers)
    {
        var maps = ReadRoot(file)?.Maps("topics") ?? [];
        return [.. maps.Select(map => ReadTopic(map, registers, file.Faults))];
    }

    public static ImmutableArray<RankedTopic> ReadCore(BankFile file, Registers registers)
    {
        var topics = new List<RankedTopic>();
        foreach (var topic in ReadRoot(file)?.Texts("topics") ?? [])
        {
            var slug = registers.Topic(topic.Value, topic.Line, file.Faults);
            topics.Add(new RankedTopic(slug, Sources: 0, [.. Enum.GetValues<RoundKind>()], IsBasic: true));
        }

        return [.. topics];
    }

    private static Fields? ReadRoot(BankFile file)
    {
        var root = YamlReader.ReadFile(file);
        return root is null ? null : new Fields(root, file.Faults, ["topics"]);
    }

    private static RankedTopic ReadTopic(YamlMap map, Registers registers, FaultList faults)
    {
        var entry = new Fields(map, faults, ["topic", "sources", "rounds", "basic", "after"]);
        return new RankedTopic(
            registers.Topic(entry.Text("topic"), entry.LineOf("topic"), faults),
            entry.Has("sources") ? entry.Integer("sources", 0, int.MaxValue) : 0,
            [.. entry.Texts("rounds").Select(round => ReadPrompt(round, faults))],
            entry.IsTrue("basic"))
        {
            Prerequisites = [.. entry.Texts("after").Select(topic => registers.Topic(topic.Value, topic.Line, faults))],
        };
    }

    public static RoundKind ReadPrompt(YamlText text, FaultList faults)
    {
        if (!Enum.TryParse<RoundKind>(text.Value, ignoreCase: true, out var round) || !Enum.IsDefined(round))
        {
            faults.Add(text.Line, $"There is no round \"{text.Value}\".", "Write design, distributed, or concurrency.");
        }

        return round;
    }
}

using System.Collections.Immutable;
using Interview.Questions.Reading;

namespace Interview.Questions.Scripts;

/// <summary>The questions that come up in nearly every mock, from <c>interviewer/intents.yaml</c>.</summary>
/// <param name="Intents">The questions, each with an answer for mocks that have none.</param>
/// <param name="Same">The synonym groups.</param>
/// <param name="Replies">The interviewer's stock replies for when there is no new information.</param>
/// <param name="Faults">The errors found in the file.</param>
internal sealed record CommonIntents(
    ImmutableArray<Intent> Intents,
    ImmutableArray<ImmutableArray<string>> Same,
    StockReplies Replies,
    ImmutableArray<Fault> Faults)
{
    public static CommonIntents Read(BankFile file)
    {
        var map = YamlReader.ReadFile(file) ?? new YamlMap(Line: 1, Entries: []);
        var fields = new Fields(map, file.Faults, ["same", "intents", "unknown", "more", "again"]);
        var intents = fields.Maps("intents")
            .Select(entry => new Fields(entry, file.Faults, ["id", "means", "words", "asked", "not", "says"]))
            .Select(ReadIntent)
            .DistinctBy(intent => intent.Id, StringComparer.Ordinal)
            .ToImmutableArray();
        var replies = new StockReplies(
            ReadReplies("unknown", "That's up to you. State your assumption and move on."),
            ReadReplies("more", "That's all I know about it."),
            ReadReplies("again", "As I said: {answer}"));
        return new CommonIntents(intents, ReadSynonyms(map, file.Faults), replies, file.Faults.ToImmutableArray());

        ImmutableArray<string> ReadReplies(string key, string fallback)
        {
            var lines = ReadValues(fields, key);
            return lines.IsEmpty ? [fallback] : lines;
        }
    }

    /// <summary>Reads an entry, here or in the file of a mock.</summary>
    public static Intent ReadIntent(Fields fields) =>
        new(fields.Text("id"), fields.Text("means"), fields.Text("says"), IsFact: false)
        {
            Asked = ReadValues(fields, "asked"),
            Words = ReadValues(fields, "words"),
            Against = ReadValues(fields, "not"),
        };

    /// <summary>Reads the groups below <c>same</c>, here or in the file of a mock.</summary>
    public static ImmutableArray<ImmutableArray<string>> ReadSynonyms(YamlMap map, FaultList faults)
    {
        var same = map.Entries.FirstOrDefault(entry => entry.Key == "same");
        if (same is null)
        {
            return [];
        }

        var synonyms = new List<ImmutableArray<string>>();
        var groups = same.Value is YamlList list ? list.Items : [same.Value];
        foreach (var group in groups)
        {
            // Fields reads a list only under a key, so each group gets a map of its own.
            var wrapper = new YamlMap(group.Line, [new YamlEntry(group.Line, "same", group)]);
            synonyms.Add(ReadValues(new Fields(wrapper, faults, ["same"]), "same"));
        }

        return [.. synonyms];
    }

    public static ImmutableArray<string> ReadValues(Fields fields, string key) =>
        [.. fields.Texts(key).Select(text => text.Value)];
}

using System.Collections.Immutable;
using Interview.Questions.Reading;

namespace Interview.Questions.Scripts;

/// <summary>The questions that come up in nearly every mock, from <c>interviewer/intents.yaml</c>.</summary>
/// <param name="Intents">The questions, each with an answer for mocks that have none.</param>
/// <param name="Same">The synonym groups.</param>
/// <param name="UnknownReplies">The replies to a question with no known answer. Never empty.</param>
/// <param name="Faults">The errors found in the file.</param>
public sealed record CommonIntents(
    ImmutableArray<Intent> Intents,
    ImmutableArray<ImmutableArray<string>> Same,
    ImmutableArray<string> UnknownReplies,
    ImmutableArray<Fault> Faults)
{
    internal static CommonIntents Read(BankFile file)
    {
        var map = YamlReader.ReadFile(file) ?? new YamlMap(Line: 1, Entries: []);
        var fields = new Fields(map, file.Faults, ["same", "intents", "unknown"]);
        var intents = fields.Maps("intents")
            .Select(entry => new Fields(entry, file.Faults, ["id", "means", "words", "asked", "not", "says"]))
            .Select(ReadIntent)
            .DistinctBy(intent => intent.Id, StringComparer.Ordinal)
            .ToImmutableArray();
        var replies = ReadValues(fields, "unknown").DefaultIfEmpty("That's up to you. Assume something sensible.");
        return new CommonIntents(intents, ReadSynonyms(map, file.Faults), [.. replies], file.Faults.ToImmutableArray());
    }

    /// <summary>Reads an entry, here or in the file of a mock.</summary>
    internal static Intent ReadIntent(Fields fields) =>
        new(fields.Text("id"), fields.Text("means"), fields.Text("says"), IsFact: false)
        {
            Asked = ReadValues(fields, "asked"),
            Words = ReadValues(fields, "words"),
            Against = ReadValues(fields, "not"),
        };

    /// <summary>Reads the groups below <c>same</c>, here or in the file of a mock.</summary>
    internal static ImmutableArray<ImmutableArray<string>> ReadSynonyms(YamlMap map, FaultList faults)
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

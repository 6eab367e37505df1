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
        var map = (file.IsReadable ? YamlReader.Read(file.Text, 0, file.Faults) : null) ?? new YamlMap(1, []);
        var fields = new Fields(map, file.Faults, ["same", "intents", "unknown", "more", "again"]);
        ImmutableArray<Intent> intents =
        [
            .. fields.Maps("intents")
                .Select(
                    map => ReadIntent(new Fields(map, file.Faults, ["id", "means", "words", "asked", "not", "says"])))
                .DistinctBy(intent => intent.Id, StringComparer.Ordinal),
        ];
        var replies = new StockReplies(
            Lines("unknown", "That's up to you. State your assumption and move on."),
            Lines("more", "That's all I know about it."),
            Lines("again", "As I said: {answer}"));
        return new CommonIntents(intents, ReadSynonyms(map, file.Faults), replies, file.Faults.ToImmutableArray());

        ImmutableArray<string> Lines(string key, string otherwise) =>
            ReadValues(fields, key) is { IsEmpty: false } lines ? lines : [otherwise];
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
    public static ImmutableArray<ImmutableArray<string>> ReadSynonyms(YamlMap map, FaultList faults) =>
    [
        .. from entry in map.Entries
           where entry.Key == "same"
           from words in entry.Value is YamlList groups ? groups.Items : [entry.Value]
           let wrapper = new YamlMap(words.Line, [new YamlEntry(words.Line, "same", words)])
           select ReadValues(new Fields(wrapper, faults, ["same"]), "same"),
    ];

    public static ImmutableArray<string> ReadValues(Fields fields, string key) =>
        [.. fields.Texts(key).Select(text => text.Value)];
}

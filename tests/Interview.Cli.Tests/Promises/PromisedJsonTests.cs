using System.Text;
using System.Text.Json;

namespace Interview.Cli.Tests.Promises;

/// <summary>Scripts read the output of --json, so renaming a C# member must not change a field or a value.</summary>
public sealed class PromisedJsonTests : IDisposable
{
    private static readonly string[] EnumFields = ["verdict", "linearizable", "outcome"];

    // The inputs have mistakes, because an empty list of findings would show no fields.
    private static readonly string[] Commands =
    [
        "ask asked.csv --content .",
        "check --content .",
        "check --guess --content .",
        "coverage --content .",
        "export --out all.aiken --content .",
        "hear heard.csv --content .",
        "history fresh.txt",
        "history stale.txt",
        "history stale.txt --states 1",
        "judge counter broken.py --content .",
        "judge counter holds.py --content .",
        "judge counter refused.py --content .",
        "judge counter stuck.py --content .",
        "judge counter unknown.py --content .",
        "import quiz.aiken --to questions/replication",
        "import quiz.csv --to questions/replication",
        "lint --content .",
    ];

    private readonly ContentFolder _folder = new ContentFolder()
        .Write("questions/replication/overlap.md", Samples.SingleChoice.Replace(
            "tags: [quorum]", "check: { scenario: quorum, expect: { overlap: 1 } }", StringComparison.Ordinal))
        .Write("questions/code/counter.md", CodeSamples.Exercise)
        .Write("mocks/lost-read.md", Samples.Mock)
        .Write("interviewer/answers/lost-read.yaml", HearCommandTests.Script)
        .Write("asked.csv", "mock,question,expected\nlost-read,How many replicas are there?,none\n")
        .Write("heard.csv", HearCommandTests.Table)
        .Write("fresh.txt", "A 0..10 write x 1\nB 20..30 read x -> 1\n")
        .Write("stale.txt", "A 0..100 write x 1\nB 10..30 read x -> 1\nC 40..60 read x -> 0\n")
        .Write("broken.py", CodeSamples.Broken)
        .Write("holds.py", CodeSamples.Holds)
        .Write("refused.py", CodeSamples.Refused)
        .Write("stuck.py", CodeSamples.Stuck)
        .Write("unknown.py", CodeSamples.Unknown)
        .Write("quiz.csv", "Question,Answer,Owner\nWhy lock?,Races.,Platform team\n")
        .Write("quiz.aiken", "What expires?\nA) A lock\nB) A lease\nANSWER: B\n\nAnd this?\nA) One\n");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task JSON_output_keeps_its_released_fields_and_values()
    {
        var entries = new List<string>();
        foreach (var arguments in Commands.Select(command => command.Split(' ')))
        {
            var result = await Cli.Run(_folder.Path, [.. arguments, "--json"]);

            Assert.True(result.Output.Length > 0, result.Error);
            using var output = new MemoryStream(Encoding.UTF8.GetBytes(result.Output));
            await foreach (var json in JsonSerializer.DeserializeAsyncEnumerable<JsonElement>(
                output, topLevelValues: true, cancellationToken: TestContext.Current.CancellationToken))
            {
                entries.AddRange(JsonFieldPaths.List($"{arguments[0]} ", json));
                entries.AddRange(ListEnumValues(arguments[0], json));
            }
        }

        Promised.IsStillOffered("json-fields.txt", entries);
    }

    private static IEnumerable<string> ListEnumValues(string command, JsonElement json) =>
        from name in EnumFields
        where json.ValueKind == JsonValueKind.Object && json.TryGetProperty(name, out _)
        select $"{command} .{name} = {json.GetProperty(name)}";
}

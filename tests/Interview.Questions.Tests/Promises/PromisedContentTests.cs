using System.Text.RegularExpressions;
using Interview.Architecture.Tests;
using Interview.Questions.Checking;
using Interview.Questions.Kinds;

namespace Interview.Questions.Tests.Promises;

/// <summary>Content written for an earlier release still parses.</summary>
public sealed partial class PromisedContentTests
{
    private const string Unknown = "no-such-key";

    /// <summary>Each kind of YAML mapping in a content file, with an unknown key.</summary>
    private static readonly (string Name, string File, string Text)[] Maps =
    [
        ("topics.yaml", "topics.yaml", $"{Unknown}: 1"),
        ("topics.yaml, a module", "topics.yaml", $"modules: [{{ {Unknown}: 1 }}]"),
        ("topics.yaml, a topic", "topics.yaml", $"modules: [{{ topics: [{{ {Unknown}: 1 }}] }}]"),
        ("sources.yaml, a source", "sources.yaml", $"one: {{ {Unknown}: 1 }}"),
        ("glossary.yaml, a term", "glossary.yaml", $"one: {{ {Unknown}: 1 }}"),
        ("guide", "guides/replication/quorum.md", Page($"{Unknown}: 1")),
        ("scenario", "scenarios/quorum.md", Page($"{Unknown}: 1")),
        ("story", "stories/quorum.md", Page($"{Unknown}: 1")),
        ("mock interview", "mocks/one.md", Page($"{Unknown}: 1")),
        ("mock interview, run", "mocks/one.md", Page($"run: {{ {Unknown}: 1 }}")),
        ("capacities.yaml, a capacity", "capacities.yaml", $"capacities: [{{ {Unknown}: 1 }}]"),
        ("interviewer's script", Script, $"{Unknown}: 1"),
        .. new[] { "questions", "numbers", "points", "flags", "dives", "curveballs" }
            .Select(list => ($"interviewer's script, {list}", Script, $"{list}: [{{ {Unknown}: 1 }}]")),
        ("interviewer's script, a fix", Script,
            $"curveballs: [{{ curveball: One replica confirms and one answers, fixes: [{{ {Unknown}: 1 }}] }}]"),
        ("intents.yaml", "interviewer/intents.yaml", $"{Unknown}: 1"),
        ("intents.yaml, an intent", "interviewer/intents.yaml", $"intents: [{{ {Unknown}: 1 }}]"),
        ("claims.yaml, a claim", "claims.yaml", $"one: {{ {Unknown}: 1 }}"),
        ("lookup", "lookups/one.md", Page($"{Unknown}: 1")),
        ("document", "docs/one.md", Page($"{Unknown}: 1")),
        ("quiz", "quizzes/one.md", Page($"{Unknown}: 1")),
        ("quiz, a section", "quizzes/one.md", Page($"sections: [{{ {Unknown}: 1 }}]")),
        ("plan", "plans/one.md", Page($"{Unknown}: 1")),
        ("plan, a day", "plans/one.md", Page($"days: [{{ {Unknown}: 1 }}]")),
        ("question, check", Question, Page($"kind: order\ncheck: {{ {Unknown}: 1 }}")),
        ("question, run", Question, Page($"kind: order\nrun: {{ {Unknown}: 1 }}")),
        .. new[] { "options", "cases" }.Select(list => ($"question, run, {list}", Question,
            Page($"kind: order\nscenario: quorum\nrun: {{ {list}: [{{ {Unknown}: 1 }}] }}"))),
        ("question of kind numeric, a mistake", Question, Page($"kind: numeric\nmistakes: [{{ {Unknown}: 1 }}]")),
        ("question of kind fix, a fix", Question, Page($"kind: fix\nfixes: [{{ {Unknown}: 1 }}]")),
        ("question of kind schedule, budget", Question, Page($"kind: schedule\nbudget: {{ {Unknown}: 1 }}")),
        ("question of kind claim, budget", Question, Page($"kind: claim\nbudget: {{ {Unknown}: 1 }}")),
        .. Kinds.Select(kind => ($"question of kind {kind}", Question, Page($"kind: {kind}\n{Unknown}: 1"))),
    ];

    private const string Question = "questions/replication/one.md";
    private const string Script = "interviewer/answers/lost-read.yaml";

    private static IEnumerable<string> Kinds => QuestionKinds.Names.Split(", ");

    [Fact]
    public void Every_key_and_heading_of_a_release_still_has_a_meaning() =>
        Promised.IsStillOffered("content-keys.txt", [.. Maps.SelectMany(Keys), .. Headings()]);

    [Fact]
    public void Files_of_a_release_are_still_read_without_a_fault()
    {
        var released = Repository.Files("tests/Interview.Questions.Tests/Promises/Content", "*.*")
            .ToDictionary(
                file => Repository.Relative(file).Split("/Promises/Content/")[1],
                File.ReadAllText,
                StringComparer.Ordinal);
        using var folder = new ContentFolder();
        foreach (var (path, text) in released)
        {
            folder.Write(path, text);
        }

        var bank = folder.Load();

        // Ignore errors about content that this small bank lacks, such as the text of newer scenarios.
        Repository.AssertNone(
            AnswerProof.Lint(bank).Where(fault => released.ContainsKey(fault.File)).Select(fault => fault.ToString()));
        Assert.Equal(
            released.Keys.Count(path => path.EndsWith(".md", StringComparison.Ordinal)),
            bank.Questions.Length + bank.Quizzes.Length + bank.Guides.Length + bank.Plans.Length
            + bank.Scenarios.Length + bank.Stories.Length + bank.Docs.Length);
    }

    private static string Page(string keys) => $"---\n{keys}\n---\n\nText.\n";

    /// <summary>Returns the valid keys listed in the error for an unknown key.</summary>
    private static IEnumerable<string> Keys((string Name, string File, string Text) map)
    {
        using var folder = new ContentFolder();
        var bank = folder.Write("mocks/lost-read.md", Samples.Mock).Write(map.File, map.Text).Load();
        var fault = bank.Faults.Concat(bank.Scripts.Faults).Single(
            fault => fault.Problem.Contains($"\"{Unknown}\"", StringComparison.Ordinal));
        return KeyList().Match(fault.Advice).Groups["keys"].Value.Split(", ").Select(key => $"{map.Name}: {key}");
    }

    private static IEnumerable<string> Headings() =>
    [
        .. HeadingsOf("guides/replication/quorum.md", Page("summary: S")).Select(heading => $"guide: {heading}"),
        .. from kind in Kinds
           from heading in HeadingsOf(Question, Page($"kind: {kind}") + "\n## Another\n\nText.\n")
           select $"question of kind {kind}: {heading}",
    ];

    /// <summary>Returns the valid headings listed in the error for a missing or unknown heading.</summary>
    private static IEnumerable<string> HeadingsOf(string file, string text)
    {
        using var folder = new ContentFolder();
        return folder.Write(file, text).Load().Faults
            .SelectMany(fault => Heading().Matches(fault.Advice))
            .Select(heading => heading.Value.Trim('"'))
            .Distinct(StringComparer.Ordinal);
    }

    [GeneratedRegex(@"Known keys are (?<keys>.+)\.$", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex KeyList();

    [GeneratedRegex("\"## [^\"]+\"", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Heading();
}

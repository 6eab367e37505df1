using System.Text.RegularExpressions;

namespace Interview.Architecture.Tests;

/// <summary>The wording check's retired words: a learner's pages and manual have one word for each thing.</summary>
/// <remarks>
/// These aren't rules of <c>interview lint</c>, because questions and guides need many of them as the field's terms,
/// such as a Paxos round or a weak guarantee.
/// </remarks>
public sealed partial class RetiredTermTests
{
    private static readonly (Regex Words, string Term)[] Rules =
    [
        Rule("chapters?", "subject"),
        Rule("lookup pages?", "guide"),
        Rule(@"(?<!(sign-in|all) )sessions?(?! guarantee)", "quiz, exam, practice, or mock"),
        Rule("chosen for you|warm[- ]up", "practice"),
        Rule(@"a miss|(your|my|old|\d+) misses", "mistake"),
        Rule(@"(is|are|reviews?) due|due (reviews?|for review|now)", "back today"),
        Rule("challenges?", "solving a scenario"),
        Rule("coding (mock|round|interview)s?", "timed exercise"),
        Rule("(ten|10)-minute interviews?", "Explain"),
        Rule("stages?|deep dives?|sizing|high-level design", "step: Clarify, Estimate, Design, Defend, or Drills"),
        Rule("rounds?(?! (trip|values|number))", "mock or interview"),
        Rule("(today's|daily|day's|tomorrow's) list|presets? plans?", "plan"),
        Rule("first tries|forecasts?", "score"),
        Rule("weak topics?|your weak spots|correct so far", "shaky or new"),
        Rule("can explain", "solid or started"),
    ];

    private static readonly string[] SourceFolders =
    [
        "src/Interview.Mocks",
        "src/Interview.Web/Interviews",
        "src/Interview.Web/Library",
        "src/Interview.Web/Simulations/Widgets",
        "src/Interview.Web/Study",
        "src/Interview.Web/Site/Home",
        "src/Interview.Web/Site/Invitations",
        "src/Interview.Web/Site/Layout",
        "src/Interview.Web/Site/PersonalData",
        "src/Interview.Web/Site/Shortcuts",
    ];

    private static readonly string[] ManualPages =
    [
        "start", "practice", "study-reference", "ranking-reference", "mocks", "mocks-reference", "code", "scenarios",
    ];

    [Fact]
    [Trait("Category", "Sampled")]
    [Trait("Category", "CI")]
    public void A_learner_s_pages_have_no_retired_word()
    {
        var files = SourceFolders
            .SelectMany(folder => Repository.Files(folder, "*.cs").Concat(Repository.Files(folder, "*.razor")));

        Repository.AssertNone(Sweep.Sample([.. files]).AsParallel().SelectMany(CheckSource).Order());
    }

    [Fact]
    public void A_learner_s_manual_has_no_retired_word() => Repository.AssertNone(
        from file in Repository.Files("content/docs", "*.md")
        where ManualPages.Contains(Path.GetFileNameWithoutExtension(file), StringComparer.Ordinal)
        from line in File.ReadLines(file).Index()
        from problem in Check(CodeOrLink().Replace(line.Item, ""))
        select $"{Repository.Relative(file)}:{line.Index + 1}: {problem}");

    [Theory]
    [InlineData("Your last round", 1)]
    [InlineData("Today's list has a ten-minute interview", 2)]
    [InlineData("12 topics that you can explain", 1)]
    [InlineData("One round trip, and a session guarantee", 0)]
    public void Only_the_retired_sense_of_a_word_is_reported(string text, int count) =>
        Assert.Equal(count, Check(text).Count());

    private static IEnumerable<string> CheckSource(string file)
    {
        var lines = File.ReadLines(file)
            .Select(line => line.StartsWith("@inject", StringComparison.Ordinal) ? "" : line);
        var source = string.Join('\n', lines);
        return
            from found in file.EndsWith(".razor", StringComparison.Ordinal)
                ? SourceStrings.ReadRazor(source)
                : SourceStrings.ReadCSharp(source)
            let text = string.Join(' ', found.Text.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries))
            where !Code().IsMatch(text)
            from problem in Check(text)
            select $"{Repository.Relative(file)}:{found.Line}: {problem}";
    }

    private static IEnumerable<string> Check(string text) =>
        from rule in Rules
        let found = rule.Words.Match(text)
        where found.Success
        select $"\"{found.Value}\" is retired. Write {rule.Term}.";

    private static (Regex Words, string Term) Rule(string words, string term) =>
        (new Regex($@"(?<![\w/-])({words})(?![\w/-])", RegexOptions.IgnoreCase, TimeSpan.FromSeconds(10)), term);

    /// <summary>Matches an ID or a URL, or the C# in a directive or a component's parameter.</summary>
    [GeneratedRegex(@"^[^A-Z ]*$|^(?:Session|Rounds?|Stage|Chapter)$|\w\.[A-Z]", RegexOptions.NonBacktracking)]
    private static partial Regex Code();

    [GeneratedRegex(@"`[^`]*`|\]\([^)]*\)", RegexOptions.NonBacktracking)]
    private static partial Regex CodeOrLink();
}

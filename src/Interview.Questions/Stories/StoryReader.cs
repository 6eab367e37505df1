using System.Collections.Immutable;
using Interview.Questions.Checking;
using Interview.Questions.Reading;
using Interview.Questions.Rendering;
using Interview.Simulation.Sandbox.Systems;
using Interview.Simulation.Scenarios;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Interview.Questions.Stories;

/// <summary>Reads the story of a scenario.</summary>
internal sealed class StoryReader
{
    private const int MaxRank = 20;
    private const string Say = "Say";
    private const string Avoid = "Don't say";
    private const string StageKey = "stage: ";
    private const string FactKey = "fact: ";

    private readonly BankFile _file;
    private readonly MarkdownBody _body;
    private readonly Fields _fields;
    private readonly string _slug;
    private readonly ImmutableArray<StageRow> _stage;

    /// <summary>Creates a reader for a story in its own file or in the scenario's file.</summary>
    public StoryReader(string slug, BankFile file, MarkdownBody body, Fields fields)
    {
        _slug = slug;
        _file = file;
        _body = body;
        _fields = fields;
        _stage = StageActionReader.ReadStage(_fields.Text("stage"));
    }

    /// <summary>The keys of the front matter that only a story has.</summary>
    public static ImmutableArray<string> Keys { get; } =
    [
        "rank", "promise", "invariant", "question", "choices", "answer", "stage", "words", "names", "terms", "steering",
        "controls", "legend", "challenges", "assumes", "defaults", "check", "sandbox",
    ];

    /// <summary>Parses a file in <c>stories/</c>. The result has no story if the file has errors.</summary>
    /// <param name="slug">The file name without its extension.</param>
    public static ReadStory ReadFile(string slug, BankFile file)
    {
        var markdown = MarkdownFile.Read(file, MarkdownBody.WithinPage);
        if (markdown is null)
        {
            return new ReadStory(slug, file, Story: null, Invariant: null, Situations: [], Links: []);
        }

        var (keys, body) = markdown;
        var fields = new Fields(keys, file.Faults, ["title", "summary", .. Keys]);
        var read = new StoryReader(slug, file, body, fields)
            .Read(fields.Text("title"), fields.Text("summary"), body.Blocks);
        return read with { Links = [.. body.Links] };
    }

    /// <summary>Parses a story from Markdown blocks. The result has no story if the file has errors.</summary>
    public ReadStory Read(string title, string summary, IReadOnlyList<Block> blocks)
    {
        var sections = SplitSections(blocks).ToList();
        var situations = sections.Where(section => section.Name is not (Say or Avoid))
            .Select(ParseSituation)
            .ToImmutableArray();
        if (situations.IsEmpty)
        {
            _file.Faults.Add(1, "The story has no situation.", "Add a heading ##, its settings and its moments.");
        }

        var story = new ScenarioStory(
            _slug,
            title,
            summary,
            _fields.Has("rank") ? _fields.Integer("rank", 1, MaxRank) : null,
            _fields.Text("promise"),
            _fields.OptionalText("invariant"),
            ReadGuess(),
            ReadTexts("words"),
            [.. situations.Select(read => read.Situation)],
            ReadQuote(sections, Say),
            ReadQuote(sections, Avoid))
        {
            Names = ReadTexts("names"),
            Terms = ReadTerms(),
            Steering = _fields.OptionalText("steering"),
            Assumptions = ReadAssumptions(),
            Controls = [.. ReadPairs("controls")],
            Legend = ReadTexts("legend"),
            Challenges = ReadChallenges(),
            Defaults = ReadDefaults() ?? situations.FirstOrDefault()?.Situation.Settings ?? "",
            Nodes = [.. _stage.SelectMany(row => row.Nodes).Select(node => node.Name)],
            CheckQuestion = _fields.OptionalText("check"),
            Sandbox = ReadSandbox(),
        };
        return new ReadStory(
            _slug, _file, _file.Faults.IsEmpty ? story : null, story.Invariant, situations, Links: []);
    }

    private string? ReadDefaults()
    {
        var link = _fields.OptionalText("defaults");
        if (link is null)
        {
            return null;
        }

        var parts = link.Split('?', 2);
        var problems = parts[0] == _slug ? ScenarioLink.FindProblems(link) : [$"`{link}` is another scenario."];
        foreach (var problem in problems)
        {
            _file.Faults.Add(_fields.LineOf("defaults"), problem, $"Write {_slug} with its settings.");
        }

        return parts.ElementAtOrDefault(1) ?? "";
    }

    private string? ReadSandbox()
    {
        var id = _fields.OptionalText("sandbox");
        if (id is not null && SystemKind.Find(id) is null)
        {
            _file.Faults.Add(
                _fields.LineOf("sandbox"),
                $"The sandbox has no system \"{id}\".",
                $"It has {string.Join(", ", SystemKind.All.Select(system => system.Id))}.");
        }

        return id;
    }

    private string? ReadAssumptions()
    {
        var clause = _fields.OptionalText("assumes");
        return clause is null ? null : $"This assumes that {clause.TrimEnd('.')}.";
    }

    private ImmutableArray<Challenge> ReadChallenges()
    {
        var scenario = ScenarioCatalog.Find(_slug);
        if (scenario is null)
        {
            return [];
        }

        return new ChallengeReader(scenario, _file.Faults).ReadAll(_fields);
    }

    private StoryGuess ReadGuess()
    {
        if (!_fields.Has("question"))
        {
            return new StoryGuess(Question: "", Choices: [], Answer: "");
        }

        var choices = _fields.Texts("choices").Select(choice => choice.Value).ToImmutableArray();
        var answer = _fields.Text("answer");
        if (!choices.Contains(answer, StringComparer.Ordinal))
        {
            _file.Faults.Add(
                _fields.LineOf("answer"), $"\"{answer}\" isn't one of the choices.", "Copy one of them exactly.");
        }

        return new StoryGuess(_fields.Text("question"), choices, answer);
    }

    /// <summary>The scenario's own display names, which the file can replace or add to.</summary>
    private ImmutableSortedDictionary<string, string> ReadTerms()
    {
        var terms = ReadTexts("terms").ToBuilder();
        foreach (var (code, text) in (ScenarioCatalog.Find(_slug) as IHasDisplayNames)?.DisplayNames ?? [])
        {
            terms.TryAdd(code, text);
        }

        return terms.ToImmutable();
    }

    private ImmutableSortedDictionary<string, string> ReadTexts(string key) =>
        ReadPairs(key).ToImmutableSortedDictionary(StringComparer.Ordinal);

    private IEnumerable<KeyValuePair<string, string>> ReadPairs(string key) => (_fields.Map(key)?.Entries ?? [])
        .Where(entry => entry.Value is YamlText)
        .Select(entry => KeyValuePair.Create(entry.Key, ((YamlText)entry.Value).Value));

    /// <summary>The headings, each with the blocks up to the next.</summary>
    private IEnumerable<Section> SplitSections(IReadOnlyList<Block> blocks)
    {
        for (var i = 0; i < blocks.Count; i++)
        {
            if (blocks[i] is HeadingBlock heading)
            {
                var rest = blocks.Skip(i + 1).TakeWhile(block => block is not HeadingBlock).ToArray();
                yield return new Section(PlainText.Extract(heading.Inline), _body.LineOf(heading), rest);
            }
        }
    }

    private RichText ReadQuote(List<Section> sections, string name)
    {
        if (sections.Find(section => section.Name == name) is { Blocks.Count: > 0 } section)
        {
            return _body.Render(section.Blocks);
        }

        _file.Faults.Add(1, $"The section \"{name}\" is missing.", $"Add ## {name} and its text.");
        return RichText.Of("");
    }

    /// <summary>Returns the inline code of a section's first paragraph.</summary>
    private static ImmutableArray<string> ReadCodes(Section section)
    {
        if (section.Blocks is not [ParagraphBlock { Inline: { } line }, ..])
        {
            return [];
        }

        return [.. line.OfType<CodeInline>().Select(code => code.Content)];
    }

    private ReadSituation ParseSituation(Section section)
    {
        var codes = ReadCodes(section);
        var hasValidLayout = section.Blocks is [ParagraphBlock] or [ParagraphBlock, ListBlock { IsOrdered: true }];
        if (codes.IsEmpty || !hasValidLayout)
        {
            _file.Faults.Add(
                section.Line,
                $"The situation \"{section.Name}\" lacks its settings or its moments.",
                $"Below the heading, write `{_slug}` with the settings, then a numbered list.");
            var emptySituation = new Situation(section.Name, Settings: "", Stage: [], Moments: []);
            return new ReadSituation(emptySituation, section.Line, Link: _slug, Fact: null, Pointers: []);
        }

        var stage = codes.FirstOrDefault(code => code.StartsWith(StageKey, StringComparison.Ordinal));
        var link = codes[0];
        var settings = link.Split('?', 2) is [_, var query] ? query : "";
        var rows = stage is null ? _stage : StageActionReader.ReadStage(stage[StageKey.Length..]);
        var items = section.Blocks.OfType<ListBlock>().SelectMany(list => list).OfType<ListItemBlock>();
        var moments = new MomentReader(link, _body, _file.Faults);
        var situation = new Situation(section.Name, settings, rows, [.. items.Select(moments.Read)]);
        var fact = codes.FirstOrDefault(code => code.StartsWith(FactKey, StringComparison.Ordinal));
        return new ReadSituation(situation, section.Line, link, fact?[FactKey.Length..], [.. moments.Pointers]);
    }

    private sealed record Section(string Name, int Line, IReadOnlyList<Block> Blocks);
}

/// <summary>The result of parsing a story.</summary>
/// <param name="Slug">The file name without its extension.</param>
/// <param name="File">The source file and its errors.</param>
/// <param name="Story">The story, or null if the file has errors.</param>
/// <param name="Invariant">The invariant that its promise stands for, or null.</param>
/// <param name="Situations">The situations, for validation against their runs.</param>
/// <param name="Links">The links, if the story has its own file.</param>
internal sealed record ReadStory(
    string Slug,
    BankFile File,
    ScenarioStory? Story,
    string? Invariant,
    ImmutableArray<ReadSituation> Situations,
    ImmutableArray<LinkUse> Links);

/// <summary>A parsed situation, with its source line and the data for validating it.</summary>
/// <param name="Line">The line of its heading.</param>
/// <param name="Link">The scenario with its settings.</param>
/// <param name="Fact">A fact and its value, where they decide instead of an invariant.</param>
/// <param name="Pointers">The events that its moments point at, in order.</param>
internal sealed record ReadSituation(
    Situation Situation, int Line, string Link, string? Fact, ImmutableArray<EventPointer> Pointers);

using System.Collections.Immutable;
using Interview.Questions.Reading;
using Interview.Questions.Rendering;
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
        "controls", "legend", "challenges", "assumes",
    ];

    /// <summary>Parses a file in <c>stories/</c>. The result has no story if the file has errors.</summary>
    /// <param name="slug">The file name without its extension.</param>
    public static ReadStory ReadFile(string slug, BankFile file)
    {
        if (MarkdownFile.Read(file, MarkdownBody.WithinPage) is not var (keys, body))
        {
            return new ReadStory(slug, file, Story: null, Invariant: null, Situations: [], Links: []);
        }

        var fields = new Fields(keys, file.Faults, ["title", "summary", .. Keys]);
        var read = new StoryReader(slug, file, body, fields)
            .Read(fields.Text("title"), fields.Text("summary"), body.Blocks);
        return read with { Links = [.. body.Links] };
    }

    /// <summary>Parses a story from Markdown blocks. The result has no story if the file has errors.</summary>
    public ReadStory Read(string title, string summary, IReadOnlyList<Block> blocks)
    {
        var sections = SplitSections(blocks).ToLookup(section => section.Name is Say or Avoid);
        var situations = sections[false].Select(Situation).ToImmutableArray();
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
            ReadQuote(sections[true], Say),
            ReadQuote(sections[true], Avoid))
        {
            Names = ReadTexts("names"),
            Terms = ReadTexts("terms"),
            Steering = _fields.OptionalText("steering"),
            Assumptions = _fields.OptionalText("assumes") is { } clause
                ? $"This assumes that {clause.TrimEnd('.')}."
                : null,
            Controls = [.. ReadPairs("controls")],
            Legend = ReadTexts("legend"),
            Challenges = ScenarioCatalog.Find(_slug) is { } scenario
                ? new ChallengeReader(scenario, _file.Faults).ReadAll(_fields)
                : [],
        };
        return new ReadStory(
            _slug, _file, _file.Faults.IsEmpty ? story : null, story.Invariant, situations, Links: []);
    }

    private StoryGuess ReadGuess()
    {
        var choices = _fields.Texts("choices").Select(choice => choice.Value).ToImmutableArray();
        var answer = _fields.Text("answer");
        if (!choices.Contains(answer, StringComparer.Ordinal))
        {
            _file.Faults.Add(
                _fields.LineOf("answer"), $"\"{answer}\" isn't one of the choices.", "Copy one of them exactly.");
        }

        return new StoryGuess(_fields.Text("question"), choices, answer);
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

    private RichText ReadQuote(IEnumerable<Section> sections, string name)
    {
        if (sections.FirstOrDefault(section => section.Name == name) is { Blocks.Count: > 0 } section)
        {
            return _body.Render(section.Blocks);
        }

        _file.Faults.Add(1, $"The section \"{name}\" is missing.", $"Add ## {name} and its text.");
        return RichText.Of("");
    }

    private ReadSituation Situation(Section section)
    {
        var codes = section.Blocks is [ParagraphBlock { Inline: { } line }, ..]
            ? line.OfType<CodeInline>().Select(code => code.Content).ToImmutableArray()
            : [];
        if (codes.IsEmpty || section.Blocks is not ([_] or [_, ListBlock { IsOrdered: true }]))
        {
            _file.Faults.Add(
                section.Line,
                $"The situation \"{section.Name}\" lacks its settings or its moments.",
                $"Below the heading, write `{_slug}` with the settings, then a numbered list.");
            return new ReadSituation(
                new Situation(section.Name, "", [], []), section.Line, Link: _slug, Fact: null, Pointers: []);
        }

        var stage = codes.FirstOrDefault(code => code.StartsWith(StageKey, StringComparison.Ordinal));
        var moments = new MomentReader(codes[0], _body, _file.Faults);
        var situation = new Situation(
            section.Name,
            codes[0].Contains('?', StringComparison.Ordinal) ? codes[0][(codes[0].IndexOf('?') + 1)..] : "",
            stage is null ? _stage : StageActionReader.ReadStage(stage[StageKey.Length..]),
            [.. section.Blocks.OfType<ListBlock>().SelectMany(list => list).OfType<ListItemBlock>()
                .Select(moments.Read)]);
        var fact = codes.FirstOrDefault(code => code.StartsWith(FactKey, StringComparison.Ordinal));
        return new ReadSituation(situation, section.Line, codes[0], fact?[FactKey.Length..], [.. moments.Pointers]);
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

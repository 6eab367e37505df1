using System.Collections.Immutable;
using Interview.Questions.Checking;
using Interview.Questions.Reading;
using Interview.Questions.Rendering;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Interview.Questions.Mocks;

/// <summary>Reads a mock interview.</summary>
internal sealed class MockReader
{
    private const int MaxRank = 99;
    private const int StageHeading = MarkdownBody.WholePage;
    private const int PromptHeading = StageHeading + 1;

    private readonly string _slug;
    private readonly BankFile _file;
    private readonly MarkdownBody _body;
    private readonly Fields _fields;
    private readonly MockPlan _plan;

    private MockReader(string slug, BankFile file, MarkdownFile markdown)
    {
        _slug = slug;
        _file = file;
        _body = markdown.Body;
        _fields = new Fields(
            markdown.FrontMatter, file.Faults, ["title", "summary", "also", "rank", "kind", "topics", "answer", "run"]);
        _plan = ReadPlan();
    }

    /// <summary>Parses a mock interview file. The result has no interview if the file has errors.</summary>
    /// <param name="slug">The file name without its extension.</param>
    /// <param name="registers">The topics that it may name.</param>
    public static ReadMock Read(string slug, BankFile file, Registers registers)
    {
        var markdown = MarkdownFile.Read(file, MarkdownBody.WholePage);
        if (markdown is null)
        {
            return new ReadMock(slug, file, Mock: null, Links: []);
        }

        return new MockReader(slug, file, markdown).Read(registers);
    }

    private ReadMock Read(Registers registers)
    {
        var sections = SplitSections(_body.Blocks, StageHeading).ToImmutableArray();
        CheckHeadings([.. sections.Where(section => section.Name != MockPlan.Diagram)]);
        var opening = _body.Blocks.TakeWhile(block => block is not HeadingBlock).ToArray();
        if (opening.Length == 0)
        {
            _file.Faults.Add(1, "The interviewer does not say anything.", "Begin with the task, before any heading.");
        }

        var mock = new MockInterview(
            _slug,
            _fields.Text("title"),
            _fields.Text("summary"),
            [.. _fields.Texts("also").Select(name => name.Value)],
            _fields.Has("rank") ? _fields.Integer("rank", 1, MaxRank) : null,
            _plan == MockPlan.Design,
            registers.ReadTopics(_fields, _file.Faults),
            _body.Render(opening),
            [.. _plan.Stages.Select(stage => ReadStage(stage.Name, stage.Minutes, sections))],
            _body.Render(FindSection(sections, MockPlan.RedFlags).Blocks),
            _body.Render(FindSection(sections, MockPlan.Sources).Blocks));
        mock = mock with
        {
            Diagram = ReadDiagram(sections) ?? mock.Diagram,
            ShortAnswer = _fields.Has("answer") ? _fields.Text("answer") : "",
        };
        if (_fields.Map("run") is { } run)
        {
            mock = mock with { Workload = new WorkloadReader(mock.Diagram, _file.Faults).Read(run) };
        }

        return new ReadMock(_slug, _file, _file.Faults.IsEmpty ? mock : null, [.. _body.Links]);
    }

    /// <summary>The diagram that the file has; null if it has none.</summary>
    private MockDiagram? ReadDiagram(ImmutableArray<Section> sections)
    {
        var diagramSections = sections.Where(section => section.Name == MockPlan.Diagram).ToArray();
        if (diagramSections is [{ Blocks: [FencedCodeBlock { Info: "diagram" } code] }])
        {
            var stages = _plan.Stages.Select(stage => (stage.Name, CountItems(FindSection(sections, stage.Name))));
            return new DiagramReader([.. stages], _file.Faults).Read(_body.LineOf(code) + 1, code.Lines.ToString());
        }

        if (diagramSections.Length > 0)
        {
            _file.Faults.Add(
                diagramSections[^1].Line,
                "A mock interview has one diagram.",
                "Write \"## Diagram\" once, and below it nothing but a block that begins with ```diagram.");
        }

        return null;
    }

    /// <summary>Counts the anchors for diagram steps: a stage's questions, or its first list's items.</summary>
    private int CountItems(Section section)
    {
        if (section.Name is MockPlan.DeepDive or MockPlan.FollowUps or MockPlan.WhatIf)
        {
            return SplitSections(section.Blocks, PromptHeading).Count();
        }

        return section.Blocks.OfType<ListBlock>().FirstOrDefault()?.Count ?? 0;
    }

    private MockPlan ReadPlan()
    {
        var kind = _fields.Text("kind");
        if (kind.Length > 0 && kind != MockPlan.Design.Kind && kind != MockPlan.Round.Kind)
        {
            _file.Faults.Add(
                _fields.LineOf("kind"),
                $"There is no mock interview of the kind \"{kind}\".",
                $"Write {MockPlan.Design.Kind} or {MockPlan.Round.Kind}.");
        }

        return kind == MockPlan.Round.Kind ? MockPlan.Round : MockPlan.Design;
    }

    /// <summary>The headings of a level, each with the blocks up to the next.</summary>
    private IEnumerable<Section> SplitSections(IReadOnlyList<Block> blocks, int level)
    {
        for (var i = 0; i < blocks.Count; i++)
        {
            if (blocks[i] is HeadingBlock heading && heading.Level == level)
            {
                var rest = blocks.Skip(i + 1).TakeWhile(block => !IsHeading(block, level)).ToArray();
                yield return new Section(PlainText.Extract(heading.Inline), _body.LineOf(heading), rest);
            }
        }
    }

    private static bool IsHeading(Block block, int level) => block is HeadingBlock heading && heading.Level == level;

    private static Section FindSection(ImmutableArray<Section> sections, string name) =>
        sections.FirstOrDefault(section => section.Name == name) ?? new Section(name, 1, []);

    /// <summary>Reports the first unexpected heading, and any empty sections.</summary>
    private void CheckHeadings(ImmutableArray<Section> sections)
    {
        var expected = _plan.Headings;
        var matchCount = sections.Zip(expected).TakeWhile(pair => pair.First.Name == pair.Second).Count();
        var unexpected = sections.ElementAtOrDefault(matchCount);
        var advice = $"Write {string.Join(", ", expected.Select(name => $"\"## {name}\""))}, in this order.";
        if (matchCount < expected.Length)
        {
            _file.Faults.Add(unexpected?.Line ?? 1, $"The heading \"{expected[matchCount]}\" is missing.", advice);
        }
        else if (unexpected is not null)
        {
            _file.Faults.Add(unexpected.Line, $"The heading \"{unexpected.Name}\" isn't allowed here.", advice);
        }

        foreach (var section in sections.Where(section => section.Blocks.Count == 0))
        {
            _file.Faults.AddGap(section.Line, $"There is nothing under \"{section.Name}\".", "Write the section.");
        }
    }

    private MockStage ReadStage(string name, int minutes, ImmutableArray<Section> sections)
    {
        var section = FindSection(sections, name);
        var rubric = FindSection(sections, MockPlan.Rubric);
        var hasPrompts = name is MockPlan.Clarify or MockPlan.DeepDive or MockPlan.FollowUps or MockPlan.WhatIf;
        if (hasPrompts)
        {
            var prompts = ReadPrompts(section).ToImmutableArray();
            if (prompts.IsEmpty)
            {
                _file.Faults.Add(
                    section.Line,
                    $"There are no questions under \"{name}\".",
                    "Write the questions and their answers.");
            }

            return new MockStage(name, minutes, Text: [], prompts, ReadPoints(rubric, name));
        }

        var text = DocumentParts.Split(_body, section.Blocks, _file.Faults);
        var needsPicture = name is MockPlan.HighLevelDesign or MockPlan.Answer;
        var hasPicture = text.Any(part => part is not TextPart)
            || sections.Any(other => other.Name == MockPlan.Diagram);
        if (needsPicture && !hasPicture)
        {
            _file.Faults.AddGap(
                section.Line, $"There is no picture under \"{name}\".", "Add a section \"## Diagram\".");
        }

        return new MockStage(name, minutes, text, Prompts: [], ReadPoints(rubric, name));
    }

    private IEnumerable<MockPrompt> ReadPrompts(Section section) => section.Name switch
    {
        MockPlan.Clarify => GetItems(section).Select(ReadClarification),
        MockPlan.WhatIf => SplitSections(section.Blocks, PromptHeading).Select(ReadDrill),
        _ => SplitSections(section.Blocks, PromptHeading).Select(ReadQuestion),
    };

    private static IEnumerable<ListItemBlock> GetItems(Section section) =>
        section.Blocks.OfType<ListBlock>().SelectMany(list => list.OfType<ListItemBlock>());

    /// <summary>Reads what a candidate asks: a question, and the answer as a block quote below it.</summary>
    private MockPrompt ReadClarification(ListItemBlock item)
    {
        if (item is [ParagraphBlock { Inline: { } question }, QuoteBlock answer])
        {
            return new MockPrompt(
                PlainText.Extract(question), _body.RenderInline([.. answer]), Levels: [], Run: null, More: null);
        }

        _file.Faults.Add(
            _body.LineOf(item), "This question has no answer.", "Write it on the next line, after two spaces and >.");
        return new MockPrompt("", Answer: null, Levels: [], Run: null, More: null);
    }

    /// <summary>Reads a question of the interviewer: its last list says what each level answers.</summary>
    private MockPrompt ReadQuestion(Section section)
    {
        var list = section.Blocks.OfType<ListBlock>().LastOrDefault();
        var levels = list is null ? [] : list.OfType<ListItemBlock>().Select(ReadLevel).ToImmutableArray();
        if (!levels.Select(level => level.Level).SequenceEqual(MockPlan.Levels, StringComparer.Ordinal))
        {
            _file.Faults.Add(
                section.Line,
                $"{section.Name} does not say what each level answers.",
                $"Add a list: {string.Join(", ", MockPlan.Levels.Select(level => $"- **{level}:** …"))}.");
        }

        var beforeList = RenderOrNull([.. section.Blocks.TakeWhile(block => block != list)]);
        var afterList = RenderOrNull([.. section.Blocks.SkipWhile(block => block != list).Skip(1)]);
        return new MockPrompt(section.Name, Answer: beforeList, levels, Run: null, More: afterList);
    }

    private RichText? RenderOrNull(Block[] blocks) => blocks.Length > 0 ? _body.Render(blocks) : null;

    /// <summary>Takes the level off an item such as <c>**Senior:** Weighs both.</c></summary>
    private LevelAnswer ReadLevel(ListItemBlock item)
    {
        if (item is not [ParagraphBlock { Inline.FirstChild: EmphasisInline { DelimiterCount: 2 } label }, ..])
        {
            return new LevelAnswer("", RichText.Of(""));
        }

        var level = PlainText.Extract(label).TrimEnd(':');
        label.Remove();
        return new LevelAnswer(level, _body.RenderInline([.. item]));
    }

    /// <summary>Reads an optional run, a paragraph on what happens, and the fix.</summary>
    private MockPrompt ReadDrill(Section section)
    {
        if (section.Blocks is [ParagraphBlock { Inline: { } first }, ..] && first.All(IsCodeOrSpace))
        {
            return ReadSimulatedDrill(section, first);
        }

        if (section.Blocks.Count < 2)
        {
            _file.Faults.Add(
                section.Line,
                $"{section.Name} has no answer.",
                "Write a paragraph on what happens, and one on the fix.");
        }

        var outcome = RenderOrNull([.. section.Blocks.Take(1)]);
        var fix = RenderOrNull([.. section.Blocks.Skip(1)]);
        return new MockPrompt(section.Name, Answer: outcome, Levels: [], Run: null, More: fix);
    }

    private static bool IsCodeOrSpace(Inline inline) => inline is CodeInline or LineBreakInline
        || (inline is LiteralInline literal && literal.Content.IsEmptyOrWhitespace());

    /// <summary>Reads a drill that begins with a run and its facts, in backquotes.</summary>
    private MockPrompt ReadSimulatedDrill(Section section, ContainerInline firstLine)
    {
        var hasOutcomeAndFix = section.Blocks.Count >= 3;
        var codes = hasOutcomeAndFix ? firstLine.OfType<CodeInline>().Select(code => code.Content).ToArray() : [];
        var facts = codes.Skip(1)
            .Where(code => code.StartsWith(LinkUse.FactKey, StringComparison.Ordinal))
            .Select(code => code[LinkUse.FactKey.Length..])
            .ToArray();
        var run = ScenarioLink.Folder + codes.FirstOrDefault();
        if (facts.Length == 0 || Address.Classify(run) != AddressKind.Site)
        {
            _file.Faults.Add(
                section.Line,
                $"Nothing proves what happens under {section.Name}.",
                "Write `scenario?setting=value` `fact: name=value`, a paragraph on what happens, and one on the fix.");
            return new MockPrompt(section.Name, Answer: null, Levels: [], Run: null, More: null);
        }

        _body.Links.Add(new LinkUse(
            _body.LineOf(section.Blocks[0]), run, Proof: string.Join(LinkUse.FactSeparator, facts)));
        return new MockPrompt(
            section.Name,
            Answer: _body.Render([section.Blocks[1]]),
            Levels: [],
            Run: codes[0],
            More: _body.Render([.. section.Blocks.Skip(2)]));
    }

    /// <summary>The points below the name of a stage in the rubric.</summary>
    private ImmutableArray<RichText> ReadPoints(Section rubric, string stage)
    {
        var stageItem = GetItems(rubric).FirstOrDefault(
            item => item is [ParagraphBlock { Inline: { } name }, ..] && PlainText.Extract(name) == stage);
        if (stageItem is [_, ListBlock points])
        {
            return [.. points.OfType<ListItemBlock>().Select(point => _body.RenderInline([.. point]))];
        }

        _file.Faults.Add(
            rubric.Line,
            $"The rubric has no points for the stage \"{stage}\".",
            $"Write \"- {stage}\", and each point below it, after two spaces and a hyphen.");
        return [];
    }

    private sealed record Section(string Name, int Line, IReadOnlyList<Block> Blocks);
}

/// <summary>The result of parsing a mock interview file.</summary>
/// <param name="Slug">The file name without its extension.</param>
/// <param name="File">The source file and its errors.</param>
/// <param name="Mock">The interview, or null if the file has errors.</param>
/// <param name="Links">The links in it, and what its drills run.</param>
public sealed record ReadMock(
    string Slug, BankFile File, MockInterview? Mock, ImmutableArray<LinkUse> Links);

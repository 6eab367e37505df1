using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Interview.Exchange.OwnMarkdown;
using Interview.Questions.Reading;
using Markdig;
using Markdig.Syntax;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>Reads a question's Markdown into the form, even if it's incomplete.</summary>
internal static partial class QuestionFormParser
{
    private static readonly MarkdownPipeline BlocksOnly = CreatePipeline();

    [GeneratedRegex(
        @"^(?<bullet> *([-*+]|\d+[.)]) ?) *(?<box>\[[ xX]\](\s|$))?",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000)]
    private static partial Regex ListMarker { get; }

    /// <summary>Adds missing front matter, and quotes a title that needs it. Other text stays as it is.</summary>
    public static string Normalize(string text)
    {
        var (keys, body) = FrontMatter.Split(text);
        if (keys is null)
        {
            return Parse(text)?.ToMarkdown() ?? text;
        }

        // Setting the title to its own value adds quotes if it needs them.
        keys.Set("title", keys.Get("title"));
        return $"{keys}{body}";
    }

    /// <summary>Parses Markdown into a form, or returns null if the form can't represent all of it.</summary>
    public static QuestionForm? Parse(string text)
    {
        var (keys, body) = FrontMatter.Split(text);
        var hasUnclosedFrontMatter = keys is null && body.StartsWith("---", StringComparison.Ordinal);
        if (hasUnclosedFrontMatter || text.Length > 2 * TeamQuestionText.MaxLength)
        {
            return null;
        }

        var blocks = SplitBlocks(body);
        return blocks is null ? null : ReadForm(keys, blocks);
    }

    private static QuestionForm? ReadForm(FrontMatter? keys, List<SourceBlock> blocks)
    {
        var form = new QuestionForm { Keys = keys ?? new FrontMatter([]) };
        if (keys is null && blocks is [{ Node: HeadingBlock } title, ..])
        {
            form.Title = GetHeading(title);
            blocks.RemoveAt(0);
        }

        var prompt = blocks.TakeWhile(block => !IsSection(block)).ToList();
        var options = prompt is [.., var last] && IsTaskList(last) ? SplitItems(last) : [];
        form.Kind = InferKind(prompt, options);
        if (!ReadKeys(form) || !ReadSections(form, blocks[prompt.Count..]))
        {
            return null;
        }

        if (form.HasOptions && options.Count > 0)
        {
            prompt.RemoveAt(prompt.Count - 1);
        }

        form.Prompt = Join(prompt);
        if (!form.HasOptions)
        {
            return form;
        }

        var optionsFit = ReadRows(options, form.Options);
        return optionsFit ? form : null;
    }

    private static MarkdownPipeline CreatePipeline()
    {
        var builder = new MarkdownPipelineBuilder().DisableHtml();
        builder.InlineParsers.Clear();
        return builder.Build();
    }

    private static string InferKind(List<SourceBlock> prompt, List<SourceBlock> options)
    {
        if (prompt.Count > 0 && options.Count == 0)
        {
            return QuestionForm.Open;
        }

        return options.Count(IsChecked) > 1 ? QuestionForm.MultipleChoice : QuestionForm.SingleChoice;
    }

    private static bool ReadKeys(QuestionForm form)
    {
        form.Title = Get("title", form.Title);
        form.Kind = Get("kind", form.Kind);
        form.Topic = Get("topic", form.Topic);
        form.Level = Get("level", form.Level);
        form.Tolerance = form.Keys.Get("tolerance");
        form.TeamTopic = form.Keys.Get(QuestionReader.TeamTopic);
        form.Points = form.Keys.Get(QuestionReader.Points);
        form.Minutes = form.Keys.Get(QuestionReader.Minutes);
        form.KeepsOrder = bool.TryParse(form.Keys.Get(QuestionReader.KeepOrder), out var keepsOrder) && keepsOrder;
        var answer = form.Keys.Get("answer");
        form.Number = form.Kind == QuestionForm.Numeric ? answer : "";
        var isBoolean = answer is "true" or "false";
        form.Truth = form.Kind == QuestionForm.TrueFalse && isBoolean ? answer : "";

        var hasFieldsForAnswer =
            form.Kind == QuestionForm.Numeric || (answer == form.Truth && form.Tolerance.Length == 0);
        var isKnownLevel = form.Level is "1" or "2" or "3" or "4" or "5";
        var isKnownKind = QuestionForm.Kinds.Any(kind => kind.Value == form.Kind);
        return hasFieldsForAnswer && isKnownLevel && isKnownKind;

        string Get(string key, string fallback) => form.Keys.Get(key) is { Length: > 0 } value ? value : fallback;
    }

    private static bool ReadSections(QuestionForm form, List<SourceBlock> blocks)
    {
        foreach (var (index, heading) in blocks.Index().Where(block => IsSection(block.Item)))
        {
            var content = blocks.Skip(index + 1).TakeWhile(block => !IsSection(block)).ToList();
            switch (GetHeading(heading))
            {
                case "Why" when form.Explanation.Length == 0:
                    form.Explanation = Join(content);
                    break;
                case "Model answer" when form is { Kind: QuestionForm.Open, ModelAnswer: "" }:
                    form.ModelAnswer = Join(content);
                    break;
                case Headings.FollowUps when form.FollowUps.Length == 0:
                    form.FollowUps = JoinList(content);
                    break;
                case Headings.RedFlags when form.RedFlags.Length == 0:
                    form.RedFlags = JoinList(content);
                    break;
                case "Rubric" when content.Count == 0:
                    break;
                case "Rubric" when form.Kind == QuestionForm.Open && !form.Rubric.Any(point => point.HasContent):
                    if (!ReadRubric(form, content))
                    {
                        return false;
                    }

                    break;
                default:
                    form.OtherSections.Add(Join([heading, .. content]));
                    break;
            }
        }

        return true;
    }

    private static bool ReadRubric(QuestionForm form, List<SourceBlock> content)
    {
        if (content is not [{ Node: ListBlock } list])
        {
            return false;
        }

        return ReadRows(SplitItems(list), form.Rubric);
    }

    /// <summary>Fills the rows from a list's items. Returns false if there are more items than rows.</summary>
    private static bool ReadRows(List<SourceBlock> items, ImmutableArray<QuestionFormRow> rows)
    {
        foreach (var (item, row) in items.Zip(rows))
        {
            var marker = ListMarker.Match(item.Lines[0]);
            var indent = marker.Groups["bullet"].Length;
            var firstLine = item.Lines[0][marker.Length..];
            List<string> lines = [firstLine, .. item.Lines.Skip(1).Select(line => Unindent(line, indent))];

            var children = ((ListItemBlock)item.Node).ToList();
            if (children is [_, .., FencedCodeBlock { Info: "run" } run])
            {
                var runStart = run.Line - item.Node.Line;
                row.Run = string.Join('\n', lines[runStart..]).Trim();
                lines = lines[..runStart];
                children.Remove(run);
            }

            // A block quote that follows the item's text and ends the item is the row's note.
            var noteStart = children is [_, .., QuoteBlock quote] ? quote.Line - item.Node.Line : lines.Count;
            row.Load(string.Join('\n', lines.Take(noteStart)).Trim());
            row.Note = string.Join('\n', lines.Skip(noteStart).Select(Unquote)).Trim();
            row.IsCorrect = IsChecked(item);
        }

        return items.Count <= rows.Length;
    }

    private static List<SourceBlock>? SplitBlocks(string body)
    {
        var lines = body.Split('\n').SkipWhile(string.IsNullOrWhiteSpace).ToArray();
        try
        {
            // Link definitions and underlined headings can't be cut out by their first line.
            var document = Markdown.Parse(string.Join('\n', lines), BlocksOnly);
            return document.Any(block => block is LinkReferenceDefinitionGroup or HeadingBlock { IsSetext: true })
                ? null
                : SplitChildren(document, lines, firstLine: 0);
        }
        catch (ArgumentException)
        {
            // The text is nested too deeply, which the validator reports.
            return null;
        }
    }

    private static List<SourceBlock> SplitItems(SourceBlock list) =>
        SplitChildren((ListBlock)list.Node, list.Lines, list.Node.Line);

    /// <summary>Gives each block all lines up to the next one, so that none is lost.</summary>
    private static List<SourceBlock> SplitChildren(ContainerBlock parent, string[] lines, int firstLine)
    {
        List<int> starts = [0, .. parent.Skip(1).Select(block => block.Line - firstLine), lines.Length];
        return [.. parent.Select((block, index) => new SourceBlock(block, lines[starts[index]..starts[index + 1]]))];
    }

    private static bool IsSection(SourceBlock block) =>
        block.Node is HeadingBlock && Headings.SectionName.IsMatch(GetHeading(block).Trim('*', '_', '#', ' '));

    private static bool IsTaskList(SourceBlock block) =>
        block.Node is ListBlock && SplitItems(block).TrueForAll(item => GetCheckbox(item).Length > 0);

    private static bool IsChecked(SourceBlock item) =>
        GetCheckbox(item).StartsWith("[x]", StringComparison.OrdinalIgnoreCase);

    private static string GetCheckbox(SourceBlock item) => ListMarker.Match(item.Lines[0]).Groups["box"].Value;

    private static string GetHeading(SourceBlock heading) => heading.Lines[0].TrimStart('#', ' ').TrimEnd();

    private static string Unindent(string line, int width)
    {
        var indent = line.Length - line.TrimStart(' ').Length;
        return line[Math.Min(width, indent)..];
    }

    private static string Unquote(string line) => line.TrimStart() is ['>', .. var rest] ? Unindent(rest, 1) : line;

    private static string Join(List<SourceBlock> blocks) =>
        string.Join('\n', blocks.SelectMany(block => block.Lines)).TrimEnd();

    private static string JoinList(List<SourceBlock> blocks) =>
        string.Join('\n', Join(blocks).Split('\n').Select(QuestionFormRow.ToTypedLine));

    private sealed record SourceBlock(Block Node, string[] Lines);
}

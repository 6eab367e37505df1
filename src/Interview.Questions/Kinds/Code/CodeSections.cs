using System.Collections.Immutable;
using Interview.Judge;
using Interview.Questions.Reading;
using Interview.Questions.Rendering;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Interview.Questions.Kinds.Code;

/// <summary>Reads the sections of an exercise.</summary>
internal sealed class CodeSections(QuestionFile file)
{
    public const string Start = "Start";
    public const string Check = "Check";
    public const string Solution = "Solution";
    public const string Mistakes = "Mistakes";
    public const string EquivalentMutants = "Equivalent mutants";
    public const string Say = "Say";

    private const string VerdictKey = "verdict:";
    private const string FollowUpKey = "Follow-up:";
    private const string Fenced = "between a line ```python and a line ```";

    /// <summary>The code of a section that holds nothing else.</summary>
    public (string Code, int Line) OnlyCode(string section)
    {
        var blocks = file.Sections[section];
        if (blocks is [FencedCodeBlock code])
        {
            return (TextOf(code), file.Body.LineOf(code));
        }

        file.Faults.Add(
            LineOf(blocks.Find(block => block is not FencedCodeBlock) ?? blocks.LastOrDefault()),
            $"\"## {section}\" needs one block of code, and nothing else.",
            $"Write the code below that heading, {Fenced}.");
        return ("", file.BodyLine);
    }

    /// <summary>Each block of code, with the text that follows it.</summary>
    public ImmutableArray<CodeSolution> Solutions()
    {
        var blocks = file.Sections[Solution];
        if (blocks is not [FencedCodeBlock, ..])
        {
            file.Faults.Add(
                LineOf(blocks.FirstOrDefault()),
                $"\"## {Solution}\" has to begin with code that holds.",
                $"Write it below that heading, {Fenced}, and then why it holds.");
            return [];
        }

        return
        [
            .. Cut<FencedCodeBlock>(blocks).Select(part =>
                new CodeSolution(TextOf(part.First), file.Body.Render(part.After)) { Line = LineOf(part.First) }),
        ];
    }

    /// <summary>Reads one named mistake per subheading.</summary>
    public ImmutableArray<CodeMistake> NamedMistakes()
    {
        var blocks = file.Sections[Mistakes];
        if (blocks is [not HeadingBlock and var first, ..])
        {
            file.Faults.Add(LineOf(first), "A mistake has no name.", "Begin each mistake with ### and its name.");
        }

        return [.. Cut<HeadingBlock>(blocks).Select(part => Mistake(part.First, part.After)).OfType<CodeMistake>()];
    }

    /// <summary>The text of each list item.</summary>
    public ImmutableArray<string> ReadEquivalentMutants() =>
    [
        .. from list in file.Sections[EquivalentMutants].OfType<ListBlock>()
           from item in list.OfType<ListItemBlock>()
           select PlainText.Of([.. item]),
    ];

    /// <summary>Reads the talking points and the follow-up, which starts with its question in bold.</summary>
    public (RichText? Say, CodeFollowUp? FollowUp) ReadTalkingPoints()
    {
        var blocks = file.Sections[Say];
        var at = blocks.FindIndex(block => FollowUpIn(block) is not null);
        var sayBlocks = at < 0 ? blocks : blocks[..at];
        var say = sayBlocks.Count > 0 ? file.Body.Render(sayBlocks) : null;
        if (at < 0)
        {
            if (say is not null)
            {
                file.Faults.AddGap(
                    LineOf(blocks[^1]),
                    "There is no follow-up question.",
                    $"Add a paragraph: **{FollowUpKey} the question?** and a good reply.");
            }

            return (say, null);
        }

        var bold = FollowUpIn(blocks[at])!;
        var question = PlainText.Of(bold).ReplaceLineEndings(" ")[FollowUpKey.Length..].Trim();
        bold.Remove();
        var reply = file.Body.Render(blocks[at..]);
        if (question.Length == 0 || reply.Plain.Trim().Length == 0)
        {
            file.Faults.Add(
                LineOf(blocks[at]),
                "The follow-up needs a question and a reply.",
                $"Write **{FollowUpKey} the question?** and a good reply.");
            return (say, null);
        }

        return (say, new CodeFollowUp(char.ToUpperInvariant(question[0]) + question[1..], reply));
    }

    private static EmphasisInline? FollowUpIn(Block block) =>
        block is ParagraphBlock { Inline.FirstChild: EmphasisInline bold }
        && PlainText.Of(bold).StartsWith(FollowUpKey, StringComparison.OrdinalIgnoreCase)
            ? bold
            : null;

    private static string TextOf(FencedCodeBlock code) => code.Lines.ToString().TrimEnd() + "\n";

    private static IEnumerable<(T First, List<Block> After)> Cut<T>(List<Block> blocks)
        where T : Block =>
        from each in blocks.Index()
        where each.Item is T
        select ((T)each.Item, blocks.Skip(each.Index + 1).TakeWhile(block => block is not T).ToList());

    private CodeMistake? Mistake(HeadingBlock heading, List<Block> blocks)
    {
        var title = PlainText.Of([heading]);
        if (blocks is not [ParagraphBlock first, FencedCodeBlock code, .. var text]
            || PlainText.Of([first]) is var line && !line.StartsWith(VerdictKey, StringComparison.OrdinalIgnoreCase))
        {
            file.Faults.Add(
                LineOf(heading),
                $"The mistake \"{title}\" needs its verdict and its code.",
                $"Write a line such as \"verdict: broken\", then the code {Fenced}, then why it fails.");
            return null;
        }

        var word = line[VerdictKey.Length..].Trim();
        if (VerdictWords.Find(word) is not ({ } verdict and (Verdict.Broken or Verdict.Stuck or Verdict.TooStrict)))
        {
            file.Faults.Add(
                LineOf(first), $"\"{word}\" isn't the verdict of a mistake.", "Write broken, stuck, or too-strict.");
            return null;
        }

        return new CodeMistake(title, verdict, TextOf(code), file.Body.Render(text)) { Line = LineOf(code) };
    }

    private int LineOf(Block? block) => block is null ? file.BodyLine : file.Body.LineOf(block);
}

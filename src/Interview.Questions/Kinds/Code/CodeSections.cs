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
    public (string Code, int Line) ReadOnlyCode(string section)
    {
        var blocks = file.Sections[section];
        if (blocks is [FencedCodeBlock code])
        {
            return (GetText(code), file.Body.LineOf(code));
        }

        file.Faults.Add(
            GetLine(blocks.Find(block => block is not FencedCodeBlock) ?? blocks.LastOrDefault()),
            $"\"## {section}\" needs one block of code, and nothing else.",
            $"Write the code below that heading, {Fenced}.");
        return ("", file.BodyLine);
    }

    /// <summary>Each block of code, with the text that follows it.</summary>
    public ImmutableArray<CodeSolution> ReadSolutions()
    {
        var blocks = file.Sections[Solution];
        if (blocks is not [FencedCodeBlock, ..])
        {
            file.Faults.Add(
                GetLine(blocks.FirstOrDefault()),
                $"\"## {Solution}\" has to begin with code that holds.",
                $"Write it below that heading, {Fenced}, and then why it holds.");
            return [];
        }

        return
        [
            .. SplitAt<FencedCodeBlock>(blocks).Select(part =>
                new CodeSolution(GetText(part.First), file.Body.Render(part.After)) { Line = GetLine(part.First) }),
        ];
    }

    /// <summary>Reads one named mistake per subheading.</summary>
    public ImmutableArray<CodeMistake> ReadNamedMistakes()
    {
        var blocks = file.Sections[Mistakes];
        if (blocks.Count > 0 && blocks[0] is not HeadingBlock)
        {
            file.Faults.Add(GetLine(blocks[0]), "A mistake has no name.", "Begin each mistake with ### and its name.");
        }

        var mistakes = SplitAt<HeadingBlock>(blocks).Select(part => ReadMistake(part.First, part.After));
        return [.. mistakes.OfType<CodeMistake>()];
    }

    /// <summary>The text of each list item.</summary>
    public ImmutableArray<string> ReadEquivalentMutants() =>
    [
        .. from list in file.Sections[EquivalentMutants].OfType<ListBlock>()
           from item in list.OfType<ListItemBlock>()
           select PlainText.Extract([.. item]),
    ];

    /// <summary>Reads the talking points and the follow-up, which starts with its question in bold.</summary>
    public (RichText? Say, CodeFollowUp? FollowUp) ReadTalkingPoints()
    {
        var blocks = file.Sections[Say];
        var followUpIndex = blocks.FindIndex(block => FindFollowUp(block) is not null);
        var hasFollowUp = followUpIndex >= 0;
        var sayBlocks = hasFollowUp ? blocks[..followUpIndex] : blocks;
        var say = sayBlocks.Count > 0 ? file.Body.Render(sayBlocks) : null;
        if (hasFollowUp)
        {
            return (say, ReadFollowUp(blocks[followUpIndex..]));
        }

        if (say is not null)
        {
            file.Faults.AddGap(
                GetLine(blocks[^1]),
                "There is no follow-up question.",
                $"Add a paragraph: **{FollowUpKey} the question?** and a good reply.");
        }

        return (say, null);
    }

    private CodeFollowUp? ReadFollowUp(List<Block> blocks)
    {
        var bold = FindFollowUp(blocks[0])!;
        var question = PlainText.Extract(bold).ReplaceLineEndings(" ")[FollowUpKey.Length..].Trim();
        bold.Remove();
        var reply = file.Body.Render(blocks);
        if (question.Length == 0 || reply.Plain.Trim().Length == 0)
        {
            file.Faults.Add(
                GetLine(blocks[0]),
                "The follow-up needs a question and a reply.",
                $"Write **{FollowUpKey} the question?** and a good reply.");
            return null;
        }

        return new CodeFollowUp(char.ToUpperInvariant(question[0]) + question[1..], reply);
    }

    private static EmphasisInline? FindFollowUp(Block block)
    {
        if (block is ParagraphBlock { Inline.FirstChild: EmphasisInline bold }
            && PlainText.Extract(bold).StartsWith(FollowUpKey, StringComparison.OrdinalIgnoreCase))
        {
            return bold;
        }

        return null;
    }

    private static string GetText(FencedCodeBlock code) => code.Lines.ToString().TrimEnd() + "\n";

    /// <summary>Pairs each block of a type with the blocks that follow it, up to the next of that type.</summary>
    private static IEnumerable<(T First, List<Block> After)> SplitAt<T>(List<Block> blocks)
        where T : Block
    {
        foreach (var (index, block) in blocks.Index())
        {
            if (block is T first)
            {
                yield return (first, blocks.Skip(index + 1).TakeWhile(next => next is not T).ToList());
            }
        }
    }

    private static bool IsVerdictLine(ParagraphBlock paragraph) =>
        PlainText.Extract([paragraph]).StartsWith(VerdictKey, StringComparison.OrdinalIgnoreCase);

    private CodeMistake? ReadMistake(HeadingBlock heading, List<Block> blocks)
    {
        var title = PlainText.Extract([heading]);
        if (blocks is not [ParagraphBlock first, FencedCodeBlock code, .. var text] || !IsVerdictLine(first))
        {
            file.Faults.Add(
                GetLine(heading),
                $"The mistake \"{title}\" needs its verdict and its code.",
                $"Write a line such as \"verdict: broken\", then the code {Fenced}, then why it fails.");
            return null;
        }

        var word = PlainText.Extract([first])[VerdictKey.Length..].Trim();
        var verdict = VerdictWords.Find(word);
        if (verdict is not (Verdict.Broken or Verdict.Stuck or Verdict.TooStrict))
        {
            file.Faults.Add(
                GetLine(first), $"\"{word}\" isn't the verdict of a mistake.", "Write broken, stuck, or too-strict.");
            return null;
        }

        return new CodeMistake(title, verdict.Value, GetText(code), file.Body.Render(text)) { Line = GetLine(code) };
    }

    private int GetLine(Block? block) => block is null ? file.BodyLine : file.Body.LineOf(block);
}

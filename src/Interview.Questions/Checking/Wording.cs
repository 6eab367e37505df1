using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Interview.Questions.Reading;

namespace Interview.Questions.Checking;

/// <summary>Finds words in a content folder that a native writer of the field would not use.</summary>
/// <remarks>Findings are advisory: no file is skipped for its wording.</remarks>
public static class Wording
{
    private const RegexOptions Options =
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking;

    private static readonly ImmutableArray<(Regex Words, string Advice)> Rules =
    [
        Rule(@"in place of", "Write \"instead of\"."),
        Rule(@"for ever", "Write \"forever\" or \"indefinitely\"."),
        Rule(@"somebody|nobody|whoever|everybody|anybody", "Name who acts: the client, the caller, no other node."),
        Rule(@"way there and back", "Write \"round trip\"."),
        Rule(@"foretells?|foretold", "Write \"predict\"."),
        Rule(@"practis\w+|colours?|coloured|behaviours?|neighbours?|analys(e|ed|ing)|organis(e|ed|ing)|cancelled",
            "Use American spelling: practice, color, behavior, analyze."),
        Rule(@"mails", "Write \"emails\"."),
        (new Regex(@"\d %", Options), "Write percentages without a space: 99.9%."),
        Rule(@"\d{1,3}( \d{3})+", "Separate thousands with commas: 86,400."),
        Rule(@"under way", "Write \"in flight\" or \"in progress\"."),
        Rule(@"mend(s|ed|ing)?", "Write \"fix\" or \"repair\"."),
        Rule(@"work(s|ed) off", "Write \"process\" or \"drain\"."),
        Rule(@"full stop", "Write \"period\"."),
        Rule(@"the own", "Write \"its own\" or \"their own\"."),
        Rule(@"(a|one) further", "Write \"another\"."),
        Rule(@"(it|this|that|which) is no (number|name|step|list|file|valid|known)", "Write \"isn't a\"."),
        Rule(@"stands? (above|below|under|before|after|twice)", "Write \"is\" or \"appears\"."),
        Rule(@"of the \w+ of the", "Use a compound noun or a possessive."),
        Rule(@"(was|were|be) left out", "Write \"skipped\", \"omitted\", or \"excluded\"."),
        Rule(@"(above|below) (the|your) line|pass mark", "Write \"passing score\"."),
        Rule(@"(gives?|gave|full|partial) marks|marked points|points marked", "Write \"grade\" or \"credit\"."),
        Rule(@"faults? in (the|this|a|your) (file|bank|folder)", "Write \"error\"."),
        Rule(@"the promise that .* is broken|keeps? every promise", "Write \"invariant\" or \"requirement\"."),
        Rule(@"(every|all|each|possible) orders? of (the |their )?(steps|threads)", "Write \"interleaving\"."),
        Rule(@"(page|link)('s)? address|address of (the|this|a) (page|link|site)", "Write \"URL\"."),
        Rule(@"(database|server) (is|was) away", "Write \"unreachable\"."),
        Rule(@"ready sets?", "Write \"template\"."),
        Rule(@"live pages?", "Write \"interactive page\"."),
    ];

    /// <summary>Code, addresses, ids, and the titles of linked works.</summary>
    private static readonly Regex ExemptTextRegex = new(
        @"`[^`]*`|\[[A-Z][^\]]*\]\([^)]*\)|https?://\S+|\w+([-/]\w+)+", Options);

    /// <summary>Lines that hold values, citations or a learner's words.</summary>
    private static readonly Regex DataLineRegex = new(
        @"^\s*(- )?(answer|tolerance|value|expect|choices):|^\s*- \w+-(\w+-)*\d{4}|> Terms:", Options);

    /// <summary>Returns wording suggestions for a content folder, sorted by file and line.</summary>
    /// <param name="folder">The content folder.</param>
    /// <remarks>Titles of works in <c>sources.yaml</c>, code and addresses stay as they are.</remarks>
    public static ImmutableArray<Fault> Advice(string folder) =>
        Fault.InOrder(ContentFolders.ListVisibleFiles(folder, "*.*", SearchOption.AllDirectories)
            .Where(path => Path.GetExtension(path) is ".md" or ".yaml")
            .Where(path => Path.GetFileName(path) != "sources.yaml")
            .Select(path => Path.GetRelativePath(folder, path).Replace('\\', '/'))
            .AsParallel()
            .SelectMany(path => CheckFile(BankFile.Read(folder, path))));

    /// <summary>The advice for one piece of text, reported at the given file and line.</summary>
    internal static IEnumerable<Fault> Check(string path, int line, string text)
    {
        var words = ExemptTextRegex.Replace(text, "…");
        return
            from rule in Rules
            let found = rule.Words.Match(words)
            where found.Success
            select new Fault(path, line, $"\"{found.Value}\" reads as translated.", rule.Advice);
    }

    private static IEnumerable<Fault> CheckFile(BankFile file)
    {
        var isCode = false;
        var isTerms = false;
        foreach (var (index, line) in file.Text.Split('\n').Index())
        {
            if (line.TrimStart().StartsWith("```", StringComparison.Ordinal))
            {
                isCode = !isCode;
            }

            if (!line.StartsWith(' '))
            {
                isTerms = line.TrimEnd() == "terms:";
            }

            if (isCode || DataLineRegex.IsMatch(line))
            {
                continue;
            }

            // A key under a scenario's terms quotes the simulator. Readers see only its value.
            var text = isTerms ? line.Split(':', 2)[^1] : line;
            foreach (var fault in Check(file.Path, index + 1, text))
            {
                yield return fault;
            }
        }
    }

    private static (Regex Words, string Advice) Rule(string words, string advice) =>
        (new Regex($@"\b({words})\b", Options), advice);
}

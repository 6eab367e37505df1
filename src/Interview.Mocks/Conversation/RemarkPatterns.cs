using System.Text.RegularExpressions;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Conversation;

/// <summary>
/// Recognizes remarks: a request with only small talk around it. "Wait a second" is one, and "Wait a second and retry"
/// is an answer.
/// </summary>
internal static partial class RemarkPatterns
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace;
    private const int MaxWords = 25;

    private const string Duration = @"(secs?|seconds?|mins?|minutes?|moments?|bit|time)";
    private const string Design = @"(design|diagram|drawing|architecture|board|sketch|approach|answer|solution)";

    /// <summary>The rest of the clause, which can name anything: "about the write path".</summary>
    private const string Subject = @"(\s(to|about|on|with|while|through|for|where|in)\b[^,]*)?";

    private static readonly HashSet<string> SmallTalk = new(
        """
        a about actually again ah almost already alright am an and another answer any anything appreciate are ask asked
        asking at back be bear before begin bit brain but by can check clock clue collect collecting could couple did
        direction do does done dont down enough er exactly far feel few figure figuring finish first for free from get
        getting give go going good got great guidance have having head help here hey hint hints hm hmm hold honestly how
        i id idea if ill im interesting interview into is it its ive just kind know last left let lets like little long
        longer looking lost love many math may maybe me mean meant min mind minute minutes missed moment more much my
        narrow need nice no not now of offer oh ok okay on one our out over part pause please pls pointer pointers
        possible process question quick quickly quite real really remaining remind repeat reword right roughly round run
        running said say sec second seconds see should slower small so some something sorry spare start started still
        stuck stumped sure take tell thank thanks that thats the there things think thinking this thought thoughts
        through time tiny tip tips to totally tough track tricky trying two uh um umm up use used wait want was way we
        well were what whats where while with words work working would yeah yes you your
        """.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries),
        StringComparer.Ordinal);

    /// <summary>If several patterns match, the first one decides the kind.</summary>
    private static readonly (RemarkKind Kind, Regex Pattern)[] Patterns =
    [
        (RemarkKind.Hint, Hint), (RemarkKind.Time, Time), (RemarkKind.Repeat, Repeat), (RemarkKind.Reason, Reason),
        (RemarkKind.Critique, Critique), (RemarkKind.Moment, Moment),
    ];

    /// <summary>What a text asks for, or null if it's anything more than a remark.</summary>
    public static RemarkKind? Classify(Utterance text)
    {
        if (text.Length > MaxWords)
        {
            return null;
        }

        var clauses = text.Text.Split([',', '.', ';', ':', '?', '!', '—', '…', '\n'])
            .Select(clause => string.Join(' ', Stems.SplitWords(clause)));
        var normalized = string.Join(',', clauses).Trim(',');
        var matches = Array.FindAll(Patterns, entry => entry.Pattern.IsMatch(normalized));
        var rest = normalized;
        foreach (var (_, pattern) in matches)
        {
            rest = pattern.Replace(rest, " ");
        }

        if (!Stems.SplitWords(rest).All(SmallTalk.Contains))
        {
            return null;
        }

        return matches.Length > 0 ? matches[0].Kind : ClassifyByKeyword(text, normalized);
    }

    /// <summary>Whether a text is short, mostly small talk, and about the speakers rather than the design.</summary>
    public static bool MayBeRemark(Utterance text, Lexicon lexicon)
    {
        var words = Stems.SplitWords(text.Text);
        var contentStems = words.Where(word => !SmallTalk.Contains(word)).Select(Stems.Stem).ToList();
        var isShort = text is { Length: <= MessagePatterns.MaxRemarkWords, Sentences.Length: 1 };
        var isMostlySmallTalk = contentStems.Count * 2 <= words.Length;
        if (!isShort || !isMostlySmallTalk)
        {
            return false;
        }

        var isPersonal = words.Any(word => word is "me" or "my" or "im" or "sorry" or "please");
        return isPersonal && !lexicon.Terms.SelectMany(Stems.Extract).Any(contentStems.Contains);
    }

    /// <summary>In small talk that's about the two speakers, one word is enough to tell what's wanted.</summary>
    private static RemarkKind? ClassifyByKeyword(Utterance text, string normalized)
    {
        var words = $" {normalized.Replace(',', ' ')} ";
        bool Has(params string[] phrases) =>
            phrases.Any(phrase => words.Contains($" {phrase} ", StringComparison.Ordinal));

        var isPersonal = Has("me", "my", "im", "please", "sorry", "id like", "i need", "the question", "that thought")
            || (text.IsQuestion && Has("i", "you", "our", "can we", "are we"));
        if (!isPersonal)
        {
            return null;
        }

        if (Has("help", "tip", "tips", "pointer", "pointers", "narrow", "direction"))
        {
            return RemarkKind.Hint;
        }

        if (Has("again", "reword", "remind", "the question", "one more time"))
        {
            return RemarkKind.Repeat;
        }

        if (Has("a second", "one second", "a minute", "pause", "hold", "let me", "to think", "my thoughts"))
        {
            return RemarkKind.Moment;
        }

        if (text.IsQuestion && Has("time", "minutes", "clock", "interview"))
        {
            return RemarkKind.Time;
        }

        return null;
    }

    [GeneratedRegex(
        $"""
        \b(hm+|um+|uh+)$ | \bbrb\b.*
        | ^(wait|one\s(sec|second|minute),?\splease)$ | \b(good|tough|interesting)\s(question|one)\b
        | \b( (let\sme|lemme|(?<!\bdo\s)i\s(need|have|want)\sto|(can|may|if)\si)\s(just\s)?
              ( (think|work|figure|mull)\s(it|this|that)\s(out|over|through) | think | see | consider
              | ((?<=me\s)(look\sat|reread)|jot|sketch|draw)\b[^,]* | \w+\smy\s(thoughts|notes) )
            | (give\sme|gimme|(can|could|may|if)\si\s(have|take|get)|(^|i\s|ill\s)(just\s)?need|let\sme\stake)
              \s(\w+\s)?(\w+\s)?(of\s)?{Duration}
            | bear\swith\sme ) \b{Subject}
        | \b((hold|hang)\son|wait|just)\s(a|one)\s{Duration}\b
        | \b((hold|hang)\son|(a|one|1)\s(moment|sec)|(?<!(be|we|you|my)\s)thinking|lets\s(see|think))\b
        """,
        Options,
        1000)]
    private static partial Regex Moment { get; }

    [GeneratedRegex(
        """
        \bhow\s(much\s(more\s)?time|long|much\slonger|many\s(more\s)?min(ute)?s)
          (\s(do|have)\s(i|we)\s(still\s)?(have|got)(\s(left|remaining))? | (\s(is|are))?\s(left|remain\w*))\b
        | \b(time|minutes)\s(check|left|remaining)\b | \b(how|where)\s(am\si|are\swe)\s(doing\s)?(on|for|with)\stime\b
        | \b(am\si|are\swe)\s(\w+\s){0,2}(of|on|for)\stime\b | \bdo\s(i|we)\s(still\s)?have\s(\w+\s)?time(\sleft)?$
        | \b(whats|hows)\sthe\s(time|clock)(\s(left|looking))?\b | \bwhat\stime\sis\sit\b | ^(time|how\smuch\slonger)$
        | \b(am\si|are\swe)\s(running\s(behind|late|over)|(close\sto|near)\sthe\send|(almost|nearly)\sdone)\b
        | \b(how\slong\suntil|when\sdo)\swe\s(wrap\sup|finish|end)\b
        """,
        Options,
        1000)]
    private static partial Regex Time { get; }

    [GeneratedRegex(
        """
        \b( (?<!\b(we|i|id|ill|just)\s(\w+\s)?)(repeat|rephras|restat)(e|ing)?(\sthe\s(task|prompt|problem))?
          | (say|you\sask|come|hear)\s(\w+\s){0,2}(again|one\smore\stime|once\smore) | pardon
          | run\s\w+\sby\sme | (put|say|ask)\s\w+\s(another\sway|differently) | what\sdo\syou\smean
          | (whats|what\s(is|was)|remind\sme\s(of|what)|forgot)\s(the|your)\s(question|task)
          | what\s(did|were|are)\syou\s(just\s)?(say|ask)(ing)? | what\swas\sthat
          | (didnt|dont|did\snot|not\ssure\si)\s(quite\s)?(catch|get|hear|follow|understand) | i\smissed )\b
        | ^(sorry|(sorry.)?what|huh)$
        """,
        Options,
        1000)]
    private static partial Regex Repeat { get; }

    [GeneratedRegex(
        $"""
        \b(any|(me|i\s(get|have|need)|id\slike)\s(a|some|another)(\s\w+)?)\s(hint|clue|nudge|pointer|tip)s?\b{Subject}
        | (?<!\b(no|use)\s)\b(hints?|nudge|guidance)\b | \b(help|point|nudge|steer)\sme\b{Subject} | ^help\b
        | \b(need|some|you|little|please)\shelp\b | \bdrawing\sa\sblank\b
        | \bim\s(\w+\s)*stuck\b | \bwhere\s(should|do)\si\s(look|be\slooking)\b
        """,
        Options,
        1000)]
    private static partial Regex Hint { get; }

    [GeneratedRegex(
        $"""
        \b( (any|have|your)\s(questions|feedback|thoughts|concerns|comments|problems|issues|flaws)
          | ^(thoughts|questions|feedback)
          | what\sdo\syou\sthink | poke\s(some\s)?holes(\sin)? ) \b(\s(\w+\s)?(my|the|this)\s{Design})?
        | \b(question|challenge|critique|review|thats|that\sis|how\sdoes|hows|(anything|whats)\swrong\swith)
          \s(my|the|this)\s(high\slevel\s)?{Design}(\slook)?\b
        """,
        Options,
        1000)]
    private static partial Regex Critique { get; }

    [GeneratedRegex(
        """
        \bwhy\s(\w+\s)?(my\s\w+|mine|(that|this|the)\s(fix|one)|that|this|it)\s((not|doesnt|didnt|wont)\s)?
          (work|fail|hold|help|wrong|enough)\w*
        | \b(whats|what\s(is|was|went))\swrong\swith\s(my\s(fix|choice)|mine|that|it)\b | ^(why|why\snot|how\scome)$
        """,
        Options,
        1000)]
    private static partial Regex Reason { get; }
}

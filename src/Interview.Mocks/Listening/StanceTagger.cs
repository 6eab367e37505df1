using System.Text.RegularExpressions;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Listening;

/// <summary>Marks the words that a speaker negates or rejects, whether they say so before or afterward.</summary>
internal sealed partial class StanceTagger(WordNormalizer normalizer)
{
    /// <summary>How many content words a negation covers, unless its clause ends sooner.</summary>
    private const int NegationReach = 5;

    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture;
    private const string Not = @"(\bnot|n['’]?t|\bnever)";

    private static readonly string[] Negations = Stems.Extract("not without instead rather avoid");

    public static bool IsNegation(string stem) => Negations.Contains(stem, StringComparer.Ordinal);

    /// <summary>The tokens of each sentence.</summary>
    public List<List<SpokenWord>> Tag(IEnumerable<Utterance> sentences)
    {
        var tagged = new List<List<SpokenWord>>();
        foreach (var sentence in sentences)
        {
            var tokens = new List<SpokenWord>();
            foreach (var clause in ClauseBoundary.Split(sentence.Text))
            {
                if (RejectsAntecedent(clause))
                {
                    var antecedent = tokens.Exists(token => token.IsContent) ? tokens : tagged.LastOrDefault([]);
                    Reject(antecedent);
                }

                tokens.AddRange(TagClause(clause));
            }

            tagged.Add(tokens);
        }

        return tagged;
    }

    private IEnumerable<SpokenWord> TagClause(string clause)
    {
        var isDismissed = Dismissal.IsMatch(clause) || Omission.IsMatch(clause);
        var canNegate = !AffirmingNegative.IsMatch(clause);
        var negatedWordsLeft = 0;
        foreach (var stem in normalizer.Normalize(clause))
        {
            yield return new SpokenWord(stem, isDismissed || negatedWordsLeft > 0 ? Stance.Negated : Stance.Affirmed);
            if (canNegate && IsNegation(stem))
            {
                negatedWordsLeft = NegationReach;
            }
            else if (SpokenWord.IsContentWord(stem))
            {
                negatedWordsLeft--;
            }
        }
    }

    private static bool RejectsAntecedent(string clause) =>
        Refusal.IsMatch(clause) || (PronounSubject.IsMatch(clause) && Dismissal.IsMatch(clause));

    private static void Reject(List<SpokenWord> tokens)
    {
        for (var i = 0; i < tokens.Count; i++)
        {
            if (tokens[i].Stance == Stance.Affirmed)
            {
                tokens[i] = tokens[i] with { Stance = Stance.Rejected };
            }
        }
    }

    [GeneratedRegex(
        @"[,:]\s|[()|→—]|[-=]>|\s[-–]\s|(?<=\binstead)\s(?!of\b)"
        + @"|(?<!\b(think|that|if|when|until|unless|before))\s(?=(we|i)\b)"
        + @"|\s(?=(and|but|so|because|since|then|which|if|when|while|otherwise|thanks to|to avoid|by \w+ing)\s)",
        Options,
        1000)]
    private static partial Regex ClauseBoundary { get; }

    /// <summary>"Don't forget the lock", "never reply until it's stored", and conditions don't deny anything.</summary>
    [GeneratedRegex(
        Not + @" (only|just|forget|ignore|skip)\b|"
        + Not + @" (?!need|have to|bother|going to bother).{0,80}\b(until|unless|before|without)\b"
        + @"|^\W*(if|when|to avoid)\b",
        Options,
        1000)]
    private static partial Regex AffirmingNegative { get; }

    /// <summary>Matches a clause that rejects its own subject, as in "a lock is overkill".</summary>
    [GeneratedRegex(
        @"(\b(is|are|be|seems|feels)|['’]s) (\w+ly |just )?(out\W*$|ruled out|out of (scope|the question)|overkill"
        + @"|unnecessary|pointless|useless|no good|off the table|a (mistake|waste|non-?starter)"
        + @"|(a|the) (bad|poor|terrible|wrong) (idea|fit|choice|option|tool|approach))"
        + $@"|{Not} (\w+ly |be |going to )?(needed|necessary|required|worth|an option|a good|the way"
        + @"|cut it|(work|help|scale|matter)( (here|well|much|at all|for us|at (this|our) \w+))?\W*$)",
        Options,
        1000)]
    private static partial Regex Dismissal { get; }

    [GeneratedRegex(
        @"^\W*((i|we|let)(['’]\w+| can| would| will)? (skip|ditch|forget|rule out|decided against) (the|an?|\w+ing)"
        + @"|forget(ting)?|ignoring)\b",
        Options,
        1000)]
    private static partial Regex Omission { get; }

    [GeneratedRegex(
        @"^\W*((and|but|so) )?(that|this|it|which)(['’]s| is| w\w+| does\w*| seems)\b", Options, 1000)]
    private static partial Regex PronounSubject { get; }

    /// <summary>Matches a clause that rejects what came before it, as in "I wouldn't do that".</summary>
    [GeneratedRegex(
        $@"^\W*(i|we|let)\b.{{0,12}}({Not}( (do|use|need|want|go with|bother)( (that|this|it|one))?)?"
        + @"| (avoid|skip) (that|this)| rule (that|this|it) out)( here| though)?\W*$"
        + @"|\b(decided?|vote|am|['’]m) against (it|that|this)\b|\b(drop(ped)?|rejected) (that|the|this) idea"
        + @"|^\W*((so|but) )?(no|nope|nah|no need|no thanks|not needed|bad idea|overkill|scratch that)[.!]*$",
        Options,
        1000)]
    private static partial Regex Refusal { get; }
}

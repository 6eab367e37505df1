using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Interview.Mocks.Conversation;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Prompts;

/// <summary>Validates a model's line before the candidate hears it.</summary>
internal static partial class TurnValidator
{
    /// <summary>Leaves the current question open.</summary>
    public const string WaitReply = "Take your time.";

    /// <summary>Ends an objection.</summary>
    public const string MoveOnReply = "Let's keep that in mind.";

    private const int MaxWords = 25;
    private const int MaxSentences = 3;
    private const int MaxLength = 300;
    private const int MaxOpeningWords = 3;
    private const int MaxShortSentenceWords = 12;

    /// <summary>The validation error, for the log, or null if there is none.</summary>
    public static string? FindError(TurnDecision decision, Round round, TurnProposal proposal)
    {
        if (!decision.Used.All(id => MockBrief.HasId(round.Script, id)))
        {
            return "names an id that the mock doesn't have";
        }

        return decision.Do switch
        {
            TurnDecision.Wait => null,
            TurnDecision.Say when !MockBrief.ListFacts(round.Script, decision.Used).IsEmpty => null,
            TurnDecision.Acknowledge when IsKnownAcknowledgment(decision.Text, proposal) => null,
            TurnDecision.Acknowledge => "isn't a known acknowledgment",
            _ => FindErrorInText(decision, round, proposal),
        };
    }

    private static bool IsKnownAcknowledgment(string text, TurnProposal proposal) =>
        text is WaitReply or MoveOnReply || StatementResponder.Acks.Contains(text) || text == proposal.Words;

    private static string? FindErrorInText(TurnDecision decision, Round round, TurnProposal proposal)
    {
        var text = new Utterance(decision.Text);
        if (text.Length == 0)
        {
            return "has no words";
        }

        var wasSaid = round.Lines.Any(line => !line.IsCandidates && line.Words == decision.Text);
        if (wasSaid && decision.Text != proposal.Words)
        {
            return "repeats a line";
        }

        var scripted = FindScriptedLine(text, round, proposal);
        if (scripted is not null)
        {
            var ownWords = decision.Text.Replace(scripted, "", StringComparison.Ordinal);
            return FindClaim(ownWords);
        }

        return FindClaim(decision.Text) ?? FindErrorInUnscriptedText(decision, text, round);
    }

    private static string? FindClaim(string words)
    {
        if (ClaimDetector.HasPraise(words))
        {
            return "praises the candidate";
        }

        if (ClaimDetector.HasRunClaim(words))
        {
            return "claims a test result";
        }

        return null;
    }

    private static string? FindErrorInUnscriptedText(TurnDecision decision, Utterance text, Round round)
    {
        if (decision.Text.Length > MaxLength || Markup.IsMatch(decision.Text))
        {
            return "isn't short, plain text";
        }

        if (decision.Do == TurnDecision.Say && MayStateFact(decision, text))
        {
            return "makes up a fact";
        }

        if (decision.Do == TurnDecision.Ask && !IsQuestion(text))
        {
            return "isn't one short question";
        }

        if (InventsNumber(text, round))
        {
            return "makes up a number";
        }

        if (RevealsAnswer(text, round))
        {
            return "gives an answer away";
        }

        return null;
    }

    private static bool MayStateFact(TurnDecision decision, Utterance text)
    {
        if (!StatedNumber.FindAll(decision.Text).IsEmpty)
        {
            return true;
        }

        var isOneShortSentence = text is { Sentences.Length: 1, Length: <= MaxShortSentenceWords };
        return !IsQuestion(text) && !isOneShortSentence;
    }

    private static string? FindScriptedLine(Utterance text, Round round, TurnProposal proposal)
    {
        var body = string.Join(' ', SkipOpening(text).Select(sentence => sentence.Text));
        return ListScriptedQuestions(round.Script).Append(proposal.Words)
            .FirstOrDefault(line => !string.IsNullOrEmpty(line) && (line == text.Text || line == body));
    }

    private static IEnumerable<string?> ListScriptedQuestions(MockScript script) =>
    [
        .. script.Points.Select(point => point.Ask),
        .. script.Flags.Select(flag => flag.Ask),
        .. script.Dives.SelectMany(dive => new[] { dive.Easier, dive.Harder }),
    ];

    /// <summary>The sentences after an opening such as "No problem."</summary>
    private static ImmutableArray<Utterance> SkipOpening(Utterance text)
    {
        var hasOpening = text.Sentences.Length > 1 && text.Sentences[0].Length <= MaxOpeningWords;
        return hasOpening ? text.Sentences[1..] : text.Sentences;
    }

    /// <summary>One question mark, at the end. Before it, there's room for a friendly word and a situation.</summary>
    private static bool IsQuestion(Utterance text)
    {
        if (text.Text.IndexOf('?', StringComparison.Ordinal) != text.Text.Length - 1)
        {
            return false;
        }

        var body = SkipOpening(text);
        return body.Length <= MaxSentences && body.Sum(sentence => sentence.Length) <= MaxWords;
    }

    private static bool InventsNumber(Utterance text, Round round)
    {
        var roundTexts = round.Lines.Select(line => line.Words).Concat(round.Written.Select(document => document.Text));
        var knownNumbers = roundTexts.SelectMany(words => StatedNumber.FindAll(words))
            .Concat(round.Script.StatedNumbers);
        return StatedNumber.FindAll(text.Text).Any(number => !knownNumbers.Any(number.IsSame));
    }

    /// <summary>Whether the text has a phrase that earns a point and that the candidate hasn't used.</summary>
    private static bool RevealsAnswer(Utterance text, Round round) => round.Script.Points
        .SelectMany(point => point.Heard.Written)
        .Select(phrase => new Phrases(phrase))
        .Any(phrase => phrase.AreIn(text) && !round.OwnWords.Any(phrase.AreIn));

    [GeneratedRegex(@"://|www\.|[`*_#<>\[\]{}|\\\p{C}]", RegexOptions.None, 1000)]
    private static partial Regex Markup { get; }
}

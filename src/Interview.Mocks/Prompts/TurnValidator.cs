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
    private const int ShortSentence = 12;

    /// <summary>The validation error, for the log, or null if there is none.</summary>
    public static string? FindError(TurnDecision decision, Round round, TurnProposal proposal)
    {
        var text = new Utterance(decision.Text);
        var scripted = FindScriptedLine(text, round, proposal);
        var ownWords = scripted is null ? decision.Text : decision.Text.Replace(scripted, "", StringComparison.Ordinal);
        return decision switch
        {
            _ when !decision.Used.All(id => MockBrief.HasId(round.Script, id)) =>
                "names an id that the mock doesn't have",
            { Do: TurnDecision.Wait } => null,
            { Do: TurnDecision.Say } when !MockBrief.ListFacts(round.Script, decision.Used).IsEmpty => null,
            { Do: TurnDecision.Acknowledge } =>
                decision.Text is WaitReply or MoveOnReply
                    || StatementResponder.Acks.Contains(decision.Text)
                    || decision.Text == proposal.Words
                    ? null
                    : "isn't a known acknowledgment",
            _ when text.Length == 0 => "has no words",
            _ when decision.Text != proposal.Words
                && round.Lines.Any(line => !line.IsCandidates && line.Words == decision.Text) =>
                "repeats a line",
            _ when ClaimDetector.HasPraise(ownWords) => "praises the candidate",
            _ when ClaimDetector.HasRunClaim(ownWords) => "claims a test result",
            _ when scripted is not null => null,
            _ when decision.Text.Length > MaxLength || Markup.IsMatch(decision.Text) => "isn't short, plain text",
            { Do: TurnDecision.Say } when !StatedNumber.FindAll(decision.Text).IsEmpty
                || !(IsQuestion(text) || text is { Sentences.Length: 1, Length: <= ShortSentence }) =>
                    "makes up a fact",
            { Do: TurnDecision.Ask } when !IsQuestion(text) => "isn't one short question",
            _ when InventsNumber(text, round) => "makes up a number",
            _ when RevealsAnswer(text, round) => "gives an answer away",
            _ => null,
        };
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
    private static ImmutableArray<Utterance> SkipOpening(Utterance text) =>
        text.Sentences is [{ Length: <= MaxOpeningWords }, _, ..] ? text.Sentences[1..] : text.Sentences;

    /// <summary>One question mark, at the end. Before it, there's room for a friendly word and a situation.</summary>
    private static bool IsQuestion(Utterance text) =>
        text.Text.IndexOf('?', StringComparison.Ordinal) == text.Text.Length - 1
        && SkipOpening(text) is { Length: <= MaxSentences } body
        && body.Sum(sentence => sentence.Length) <= MaxWords;

    private static bool InventsNumber(Utterance text, Round round)
    {
        var known = round.Lines.Select(line => line.Words).Concat(round.Written.Select(document => document.Text))
            .SelectMany(words => StatedNumber.FindAll(words))
            .Concat(round.Script.StatedNumbers);
        return StatedNumber.FindAll(text.Text).Any(number => !known.Any(number.IsSame));
    }

    /// <summary>Whether the text has a phrase that earns a point and that the candidate hasn't used.</summary>
    private static bool RevealsAnswer(Utterance text, Round round) => round.Script.Points
        .SelectMany(point => point.Heard.Written)
        .Select(phrase => new Phrases(phrase))
        .Any(phrase => phrase.AreIn(text) && !round.OwnWords.Any(phrase.AreIn));

    [GeneratedRegex(@"://|www\.|[`*_#<>\[\]{}|\\\p{C}]", RegexOptions.None, 1000)]
    private static partial Regex Markup { get; }
}

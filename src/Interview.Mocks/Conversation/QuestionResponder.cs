using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Interview.Mocks.Rounds;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Conversation;

/// <summary>Answers the candidate's questions.</summary>
internal static partial class QuestionResponder
{
    /// <summary>
    /// In Clarify, a message this short is a question even without a question mark: "latency requirements".
    /// </summary>
    private const int MaxKeywordQueryWords = 8;

    private const int MaxFollowUpWords = 4;

    /// <summary>Phrases that identify a spoken question, which has no question mark.</summary>
    private static readonly Phrases QuestionPhrases =
        new("wondering", "whether", "curious", "want/like to know", "question is");

    /// <summary>The options that "Do you mean …?" just offered. Empty after any other line.</summary>
    public static ImmutableArray<Intent> ListSuggestions(Round round)
    {
        var lastCue = round.Dialogue
            .Select(line => line.Cue)
            .OfType<Cue>()
            .LastOrDefault(cue => cue.Move is not (CueKind.Time or CueKind.Quiet or CueKind.Wait or CueKind.Remark));
        if (lastCue?.Move != CueKind.Offer)
        {
            return [];
        }

        return [.. lastCue.Subjects.Select(round.Script.Find).OfType<Intent>()];
    }

    /// <summary>The reply to a question, or null if the message isn't one.</summary>
    public static NewMockEvent[]? ReplyTo(Round round, Utterance message)
    {
        var offered = ListSuggestions(round);
        if (ParseChoice(message, offered) is { } chosen)
        {
            return [chosen.IsEmpty ? DeclineToAnswer(round) : GiveAnswers(round, chosen, message)];
        }

        var movesOn = MessagePatterns.RefersBack(message) || MessagePatterns.AsksToSkip(message);
        if (movesOn || Interpret(round, message) is not { } match)
        {
            return null;
        }

        if (round.Stage > Round.ClarifyStage && match.Answers.IsEmpty && MessagePatterns.AsksForDefinition(message))
        {
            return [new Cue(CueKind.Remark).Say("I don't explain terms during the interview. Go with what you know.")];
        }

        if (round.Stage > Round.ClarifyStage && match.Answers is [{ Id: "hint" }])
        {
            return Hints.Give(round, new Cue(CueKind.Remark, nameof(RemarkKind.Hint)));
        }

        if (round.Open is not null && (match.Answers.IsEmpty || AsksForFeedback(round, match)))
        {
            return [DeclineAndWait(message)];
        }

        return AnswerOrSuggest(round, message, match, offered);
    }

    /// <summary>Gives the scripted answers.</summary>
    public static NewMockEvent GiveAnswers(Round round, ImmutableArray<Intent> intents, Utterance question)
    {
        var words = intents
            .Where((_, index) => !IsRedundant(intents, index))
            .Select(intent => FormatAnswer(round, intent, question));
        return new Cue(CueKind.Answer, JoinIds(intents)).Say(string.Join(' ', words));
    }

    public static NewMockEvent DeclineToAnswer(Round round) =>
        new Cue(CueKind.Pass).Say(round.PickLeastUsed(round.Script.Replies.Unknown));

    private static NewMockEvent[] AnswerOrSuggest(
        Round round, Utterance message, Understanding match, ImmutableArray<Intent> offered) => match switch
        {
            { Answers: [], Offers: [] } => [DeclineUnknown(round, match)],
            { Answers: [] } when offered.Contains(match.Offers[0]) => [GiveAnswers(round, [match.Offers[0]], message)],
            { Answers: [] } => [Suggest(match.Offers)],
            { Offers: [] } => [GiveAnswers(round, match.Answers, message)],
            _ => [GiveAnswers(round, match.Answers, message), Suggest(match.Offers)],
        };

    private static NewMockEvent DeclineUnknown(Round round, Understanding match)
    {
        if (match.Questions > 1 && round.Script.Find("several") is { } several)
        {
            return new Cue(CueKind.Pass).Say(several.Says);
        }

        return DeclineToAnswer(round);
    }

    /// <summary>Keeps the open question open. Any statements in the message still count.</summary>
    private static NewMockEvent DeclineAndWait(Utterance message) =>
        new Cue(MessagePatterns.OnlyAsks(message) ? CueKind.Remark : CueKind.Pass).Say(
            "I can't answer that, so assume what you need. My question still stands. "
            + "If that was your answer, say it as a statement.");

    /// <summary>What a message asks, or null if it should be treated as a statement.</summary>
    private static Understanding? Interpret(Round round, Utterance message)
    {
        if (message.Sentences is not [.., var last])
        {
            return null;
        }

        var isEmptyOrChoice = message.IsEmpty || Choice.IsMatch(message.Text);
        if (isEmptyOrChoice && !last.IsQuestion)
        {
            return null;
        }

        var previousQuestion = round.Lines.LastOrDefault(line => line.IsQuestion)?.Words ?? "";
        if (round.Stage == Round.ClarifyStage && round.Open is null)
        {
            return InterpretInClarify(round, message, previousQuestion);
        }

        return InterpretAfterClarify(round, message, previousQuestion);
    }

    private static Understanding? InterpretInClarify(Round round, Utterance message, string previousQuestion)
    {
        var match = round.Script.Understand(message.Text, previousQuestion);
        var isReply = round.Dialogue.Last(line => !line.IsCandidates).Words.EndsWith('?')
            && message.Length > MaxFollowUpWords;
        var isUnderstood = !match.Answers.IsEmpty || (!match.Offers.IsEmpty && message.Length <= MaxKeywordQueryWords);
        var isAsked = message.Sentences.Any(utterance => utterance.IsQuestion) || QuestionPhrases.AreIn(message);
        return isAsked || (isUnderstood && !isReply) ? match : null;
    }

    private static Understanding? InterpretAfterClarify(Round round, Utterance message, string previousQuestion)
    {
        // Later, people ask themselves questions while they explain, and answer with a question mark when unsure.
        var last = message.Sentences[^1];
        var questions = message.Sentences.Reverse().TakeWhile(MessagePatterns.IsDirectQuestion).Reverse().ToList();
        var isClearlyQuestion = round.Open is null && questions.Count > 0 && last.Text.EndsWith('?');
        if (!isClearlyQuestion && !questions.Exists(MessagePatterns.AsksInterviewer))
        {
            return null;
        }

        var text = string.Join(' ', questions.Select(utterance => utterance.Text));
        var match = round.Script.Understand(text, previousQuestion);
        if (round.Open is not null && MessagePatterns.OnlyAsks(message))
        {
            return match;
        }

        var isQuestion = last.Text.EndsWith('?') || !match.Answers.IsEmpty;
        var endsAnswer = round.Open is not null && RemarkPatterns.Classify(last) == RemarkKind.Critique;
        return isQuestion && !endsAnswer && !AsksForFeedback(round, match) ? match : null;
    }

    private static bool AsksForFeedback(Round round, Understanding match) => match.Answers.Any(
        intent => intent.Id == "hint" || (round.Stage >= round.DesignStage && intent.Id is "confirm" or "summary"));

    /// <summary>The suggestions that a short reply picks: empty for "no", and null for any other message.</summary>
    private static ImmutableArray<Intent>? ParseChoice(Utterance message, ImmutableArray<Intent> offered)
    {
        if (offered.IsEmpty)
        {
            return null;
        }

        var choice = Choice.Match(message.Text);
        if (choice.Groups["none"].Success)
        {
            return [];
        }

        if (choice.Groups["both"].Success)
        {
            return offered;
        }

        if (choice.Groups["second"].Success)
        {
            return [offered[^1]];
        }

        if (choice.Success)
        {
            return [offered[0]];
        }

        return null;
    }

    private static NewMockEvent Suggest(ImmutableArray<Intent> intents) => new Cue(CueKind.Offer, JoinIds(intents))
        .Say($"Do you mean {string.Join(", or ", intents.Select(intent => intent.Means))}?");

    private static string FormatAnswer(Round round, Intent intent, Utterance question)
    {
        if (intent.Id == "repeat")
        {
            return $"{intent.Says} {RemarkResponder.GetQuestion(round)}";
        }

        var answers = round.GetLines(CueKind.Answer).ToList();
        var replies = round.Script.Replies;
        if (!answers.Exists(line => line.Cue!.Subjects.Contains(intent.Id)))
        {
            return intent.Says;
        }

        if (answers[^1].Cue!.Subjects.Contains(intent.Id) && question.Length <= MaxFollowUpWords)
        {
            return round.PickLeastUsed(replies.More);
        }

        return round.PickLeastUsed(
            replies.Again.Select(again => again.Replace("{answer}", intent.Says, StringComparison.Ordinal)));
    }

    /// <summary>Whether another answer covers this one. Of two that cover each other, the first stays.</summary>
    private static bool IsRedundant(ImmutableArray<Intent> intents, int index)
    {
        var intent = intents[index];
        return intents.Take(index).Any(earlier => Covers(earlier, intent))
            || intents.Skip(index + 1).Any(later => Covers(later, intent) && !Covers(intent, later));
    }

    /// <summary>Whether the other answer has numbers, and the first answer states all of them.</summary>
    private static bool Covers(Intent first, Intent other)
    {
        var numbers = StatedNumber.FindAll(other.Says);
        return !numbers.IsEmpty && numbers.All(number => StatedNumber.FindAll(first.Says).Any(number.IsSame));
    }

    private static string JoinIds(ImmutableArray<Intent> intents) =>
        string.Join('+', intents.Select(intent => intent.Id));

    [GeneratedRegex(
        @"^\W*((yes|yeah|yep|i mean|the)\W+){0,3}((?<none>no|nope|neither|none)|(?<both>both)"
        + @"|(?<second>second|latter|last|2)|first|former|1|yes|yeah|yep|exactly)"
        + @"(\W+(one|of them|of those|please))*\W*$",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        1000)]
    private static partial Regex Choice { get; }
}

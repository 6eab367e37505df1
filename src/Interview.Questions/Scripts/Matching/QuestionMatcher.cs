using System.Collections.Immutable;

namespace Interview.Questions.Scripts.Matching;

/// <summary>
/// Decides whether to answer, clarify, or pass on each question in a message. Answering the wrong question is the worst
/// outcome, so it asks for clarification when unsure.
/// </summary>
public sealed class QuestionMatcher(IntentFinder finder, Intent? summary)
{
    /// <summary>The minimum probability for answering an intent.</summary>
    private const double AnswerThreshold = 0.85;

    /// <summary>The no-match probability at which the interviewer passes.</summary>
    private const double NoMatchThreshold = 0.5;

    private const int MaxAnswers = 3;
    private const int MaxOffers = 2;

    /// <summary>A question with more content stems than this is never read as a follow-up.</summary>
    private const int MaxFollowUpStems = 2;

    private const int MinCommasInList = 2;

    // More than any candidate asks at once; the rest isn't read.
    private const int MaxQuestions = 6;
    private const int MaxChars = 400;

    /// <summary>The stems that refer to the previous question when they appear alone.</summary>
    private static readonly string[] BareFollowUpStems = ["how-many", "how-long", "how-big", "how-much", "what-if"];

    internal Understanding Understand(string message, string before)
    {
        var whole = new Utterance(message);
        if (summary is not null && IsSummary(whole))
        {
            return new Understanding([summary], [], Questions: 1);
        }

        var questions = MessageParts.SplitQuestions(whole).Take(MaxQuestions).ToList();
        var results = new List<MatchResult>();
        foreach (var question in questions)
        {
            var match = MatchInContext(question, FindFollowUp(question, before));
            results.AddRange(SplitList(question, match));
            if (match.Answer is not null)
            {
                before = question;
            }
        }

        var answers = results.Select(result => result.Answer).OfType<Intent>().Distinct().ToImmutableArray();
        var unclear = results.Find(result => result.IsUnclear && !result.Offers.Any(answers.Contains));
        var offers = unclear?.Offers ?? [];
        return new Understanding([.. answers.Take(MaxAnswers)], [.. offers], questions.Count);
    }

    /// <summary>Detects an announced recap, or a list followed by "Did I miss anything?".</summary>
    private bool IsSummary(Utterance message)
    {
        if (MessageParts.Recaps(message))
        {
            return true;
        }

        var hasList = message.Sentences.Any(
            sentence => !sentence.BeginsLikeQuestion && sentence.Text.Count(',') >= MinCommasInList);
        if (!hasList)
        {
            return false;
        }

        var lastClause = message.Sentences[^1].Text.Split(',', ':')[^1];
        return Find(lastClause).Answer?.Id is "hint" or "confirm" or "summary";
    }

    /// <summary>"And for writes?" is read together with the question before it.</summary>
    private MatchResult FindFollowUp(string question, string before)
    {
        var stems = finder.GetContentStems(question);
        if (before.Length == 0 || stems.Length > MaxFollowUpStems || !MessageParts.MayFollowUp(question))
        {
            return Find(question);
        }

        var isBare = MessageParts.FollowsUp(question) || stems.All(BareFollowUpStems.Contains);
        if (!isBare)
        {
            var alone = Find(question);
            if (alone.Answer is not null)
            {
                return alone;
            }
        }

        return Find($"{before} {question}");
    }

    /// <summary>Marks a question as ambiguous if it matches another fact without its preceding statements.</summary>
    private MatchResult MatchInContext(string question, MatchResult whole)
    {
        var inContext = whole.Answer;
        if (inContext is null)
        {
            return whole;
        }

        var sentences = new Utterance(question).Sentences;
        if (sentences.Length < 2 || !sentences[^1].IsQuestion)
        {
            return whole;
        }

        var alone = Find(sentences[^1].Text).Answer;
        if (alone is { IsFact: true } && alone != inContext)
        {
            return new MatchResult([alone, inContext], IsUnclear: true);
        }

        return whole;
    }

    /// <summary>
    /// "Latency and availability?" is two questions, if each is clear, and they are the likeliest two.
    /// </summary>
    private MatchResult[] SplitList(string question, MatchResult whole)
    {
        var items = Array.ConvertAll(MessageParts.SplitItems(question), Find);
        var likelyItemAnswers = items.Select(item => item.Answer).Intersect(whole.Likeliest.Take(items.Length));
        var isList = items.Length > 0 && likelyItemAnswers.Count() == items.Length;
        return isList ? items : [whole];
    }

    private MatchResult Find(string question)
    {
        var tail = question.Length > MaxChars ? question[^MaxChars..] : question;
        var chances = finder.GetProbabilities(tail);
        var best = chances[0];
        if (best.Intent is null && best.Chance >= NoMatchThreshold)
        {
            return new MatchResult([], IsUnclear: false);
        }

        Intent[] likeliest = [.. chances.Select(chance => chance.Intent).OfType<Intent>().Take(MaxAnswers)];
        return new MatchResult(likeliest, IsUnclear: best.Chance < AnswerThreshold);
    }

    /// <summary>The match result for one question.</summary>
    /// <param name="Likeliest">The likeliest intents, or none if nothing matches.</param>
    /// <param name="IsUnclear">Whether clarification is needed.</param>
    private sealed record MatchResult(Intent[] Likeliest, bool IsUnclear)
    {
        public Intent? Answer => IsUnclear ? null : Likeliest.FirstOrDefault();

        public IEnumerable<Intent> Offers => Likeliest.Take(MaxOffers);
    }
}

using System.Collections.Immutable;
using Interview.Data.Hiring.Sets.Updating;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Open;
using Interview.Questions.Kinds.SingleChoice;

namespace Interview.Data.Hiring.Reports;

/// <summary>Every text and key that a question has had in one test. It decides which key scores an answer.</summary>
/// <remarks>
/// A key scores only the answers to its own wording, and to the wordings that it lists.
/// Each answer is compared with the key directly, so no series of small edits can carry a key to another question.
/// </remarks>
/// <param name="Updates">The texts that updates introduced, oldest first.</param>
/// <param name="Corrections">The corrections, oldest first.</param>
internal sealed record KeyHistory(
    Question Original,
    ImmutableArray<(UpdatedText Entry, Question Text)> Updates,
    ImmutableArray<Correction> Corrections)
{
    private static readonly ImmutableDictionary<int, int> NoPairs = [];

    /// <summary>The texts that the test has asked, oldest first.</summary>
    public IEnumerable<Question> Texts => Updates.Select(update => update.Text).Prepend(Original);

    /// <summary>The text that a candidate gets who starts now.</summary>
    public Question Latest => Updates.IsEmpty ? Original : Updates[^1].Text;

    public bool IsLeftOut => Corrections is [.., { IsLeftOut: true }];

    /// <summary>The latest correction other than an exclusion, or null.</summary>
    public Correction? LastRescoring => Corrections.LastOrDefault(correction => !correction.IsLeftOut);

    private bool IsReviewed => Corrections.Any(correction => correction.Entry.IsReview);

    /// <summary>Adds a correction. An exclusion has to stay last to stay in effect.</summary>
    public KeyHistory With(Correction correction) =>
        this with { Corrections = Corrections.Insert(Corrections.Count(other => !other.IsLeftOut), correction) };

    /// <summary>Scores an answer by the latest key that reaches it.</summary>
    /// <param name="asked">The answer as it was saved, with the variant that the candidate saw.</param>
    /// <param name="reread">The corrected parse of a response that an earlier release misread, or null.</param>
    public AnswerScoring Score(ScoredAnswer asked, string? reread)
    {
        if (asked.Question is OpenQuestion or CodeQuestion || (Updates.IsEmpty && Corrections.IsEmpty))
        {
            return new AnswerScoring(asked, Correction: null) { Reread = reread, IsMisscored = reread is not null };
        }

        var answer = reread is null ? asked : asked with { Response = reread };
        foreach (var correction in Corrections.Reverse().Where(correction => !correction.IsLeftOut))
        {
            var pairs = FindPairs(asked.Question, correction);
            var result = pairs is null ? null : answer.Rescore(correction.Key, pairs);
            if (FindDoubtfulScore(asked, reread, correction) is { } score)
            {
                return new AnswerScoring((result ?? asked) with { Score = score }, correction)
                {
                    Reread = reread,
                    AcceptsReread = score.Equals(result?.Score),
                    IsMisscored = true,
                };
            }

            if (result is not null)
            {
                return new AnswerScoring(result, correction) { Reread = reread, AcceptsReread = true };
            }
        }

        return new AnswerScoring(ScoreByFirstOfWording(asked), Correction: null)
        {
            Reread = reread,
            IsMisscored = reread is not null && !IsReviewed,
        };
    }

    /// <summary>Finds the key that scores the answers to a text.</summary>
    public AnswerScoring FindKey(Question text) =>
        Score(new ScoredAnswer(text, Response: null, Score: 0), reread: null);

    /// <summary>Returns the text that stands for the question in the test's results.</summary>
    public Question FindCurrent()
    {
        var scoring = FindKey(Latest).Text;
        var wasAsked = Texts.Any(text => text.ContentHash == scoring.ContentHash);
        return wasAsked && !TextComparison.ChangesKey(scoring, Latest) ? Latest : scoring;
    }

    /// <summary>Lists the indexes of a single-choice text's options that get full credit.</summary>
    public IEnumerable<int> ListCorrectOptions(SingleChoiceQuestion text) =>
        from index in Enumerable.Range(0, text.OptionCount)
        let answer = new ScoredAnswer(text, $"{index}", text.GradeAnswer($"{index}").Score)
        where Score(answer, reread: null).Result.Score > 0
        select index;

    /// <summary>Returns the latest text with this wording and key, which has the latest explanation.</summary>
    public Question FindSolution(Question variant) =>
        Updates.Reverse()
            .Select(update => update.Text.DrawLike(variant))
            .FirstOrDefault(text => text is not null && TextComparison.IsSameVariantAndKey(variant, text))
        ?? variant;

    /// <summary>Returns null if the correction doesn't reach the answers to this variant.</summary>
    private IReadOnlyDictionary<int, int>? FindPairs(Question asked, Correction correction)
    {
        if (TextComparison.HasVariant(correction.Text, asked))
        {
            return NoPairs;
        }

        var assumed = IsReviewed ? null : correction.Entry.Assumed;
        if ((correction.Entry.Confirmed ?? assumed) is not { } wordings)
        {
            return null;
        }

        foreach (var (hash, pairs) in wordings)
        {
            var confirmed = Texts.FirstOrDefault(text => text.ContentHash == hash);
            if (confirmed is not null && TextComparison.HasVariant(confirmed, asked))
            {
                // The candidate may have seen the same parts in another order.
                var moves = PartMatch.Restore(confirmed.DrawLike(asked)!, asked, NoPairs).Indexes;
                return pairs.Where(pair => moves.ContainsKey(pair.Key))
                    .ToDictionary(pair => moves[pair.Key], pair => pair.Value);
            }
        }

        return null;
    }

    private double? FindDoubtfulScore(ScoredAnswer asked, string? reread, Correction correction)
    {
        if (correction.Entry.DoubtfulScores is not { } scores || IsReviewed)
        {
            return null;
        }

        return scores.TryGetValue(asked.GetFingerprint(reread), out var score) ? score : null;
    }

    /// <summary>Answers to one wording share a key, even if the correction that brought theirs was undone.</summary>
    private ScoredAnswer ScoreByFirstOfWording(ScoredAnswer asked)
    {
        var first = Texts.FirstOrDefault(text => TextComparison.HasVariant(text, asked.Question));
        if (first is null || first.ContentHash == asked.Question.ContentHash)
        {
            return asked;
        }

        return asked.Rescore(first, NoPairs) ?? asked;
    }
}

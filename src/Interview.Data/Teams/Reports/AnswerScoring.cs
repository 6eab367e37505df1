using System.Collections.Immutable;
using Interview.Questions;
using Interview.Questions.Kinds;

namespace Interview.Data.Teams.Reports;

/// <summary>A saved answer and its question's corrections, which together determine its score.</summary>
/// <param name="Saved">The variant that was asked, the response, and the score that it got then.</param>
/// <param name="Reread">The corrected parse of a response that an earlier release misread; otherwise, null.</param>
/// <param name="Corrections">The corrections, oldest first.</param>
internal sealed record AnswerScoring(ScoredAnswer Saved, string? Reread, ImmutableArray<Correction> Corrections)
{
    /// <summary>The answer after all corrections.</summary>
    public ScoredAnswer Result
    {
        get
        {
            if (Corrections.IsEmpty)
            {
                return Saved;
            }

            if (Corrections.LastOrDefault(correction => !correction.IsLeftOut)
                is { Entry.Key: { } key, Text: ChoiceQuestion choice })
            {
                return ScoreByKey(AfterTextCorrections, [.. key.Select(place => choice.Options[place].Text.Plain)]);
            }

            return AfterTextCorrections;
        }
    }

    /// <summary>
    /// Whether the score is still affected by an earlier release misreading the answer or its options.
    /// </summary>
    public bool IsMisscored => TextCorrections switch
    {
        _ when Corrections is [.., { IsLeftOut: true }] => false,
        [] => Reread is not null,
        [.., { Entry.Same: null } byPlace] =>
            !With(Correction.CreatePending(2, byPlace.Text, ImmutableDictionary<int, int>.Empty))
                .AfterTextCorrections.Score.Equals(AfterTextCorrections.Score),
        _ => false,
    };

    private ImmutableArray<Correction> TextCorrections => Corrections.RemoveAll(correction => !correction.ChangesText);

    private ScoredAnswer AfterTextCorrections => TextCorrections switch
    {
        [] => Saved,
        [.., { Entry.Same: null } byPlace] => ScoreByPosition(byPlace.Text.Draw(Saved.Question.Seed)),
        var texts => texts.Where(correction => correction.Entry.Same is not null).Aggregate(Intended, ApplyCorrection),
    };

    private ScoredAnswer Intended =>
        Reread is null ? Saved : Saved with { Response = Reread, Score = Saved.Question.Mark(Reread).Score };

    public AnswerScoring With(Correction correction) => this with { Corrections = Corrections.Add(correction) };

    /// <summary>Maps this answer to the corrected text. Null if that text has no matching variant.</summary>
    public ResponseMapper? CreateMapper(
        Correction correction) => correction.Text.DrawLike(Saved.Question) is { } variant
        ? new ResponseMapper(Saved.Question, variant, correction.Entry.Same!)
        : null;

    /// <summary>Matches on the text of the chosen option.</summary>
    private static ScoredAnswer ScoreByKey(
        ScoredAnswer answer, HashSet<string> correct)
    {
        if (answer.Response is { } response)
        {
            return answer with { Score = correct.Contains(answer.Question.Describe(response).Plain) ? 1 : 0 };
        }

        return answer;
    }

    /// <summary>Rescores an answer against corrected text. An answer that can't be mapped is left unchanged.</summary>
    private ScoredAnswer ApplyCorrection(ScoredAnswer before, Correction correction)
    {
        if (correction.Text.DrawLike(Saved.Question) is not { } variant)
        {
            return before;
        }

        if ((Reread ?? Saved.Response) is not { } response)
        {
            return before with { Question = variant };
        }

        return CreateMapper(correction)!.Map(response) is { } carried
            ? new ScoredAnswer(variant, carried, variant.Mark(carried).Score)
            : before;
    }

    private ScoredAnswer ScoreByPosition(Question variant) =>
        Saved.Response is { } response && variant.Read(response).Response is { } readable
            ? new ScoredAnswer(variant, response, variant.Mark(readable).Score)
            : Saved with { Question = variant };
}

/// <summary>An answer with its score.</summary>
/// <param name="Question">The variant used for grading.</param>
/// <param name="Response">The canonical response to that variant, or null if it's missing or was deleted.</param>
/// <param name="Score">The score, from 0 to 1.</param>
internal sealed record ScoredAnswer(Question Question, string? Response, double Score);

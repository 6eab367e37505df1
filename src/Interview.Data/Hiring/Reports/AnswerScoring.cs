using System.Globalization;
using Interview.Questions;

namespace Interview.Data.Hiring.Reports;

/// <summary>How an answer is scored.</summary>
/// <param name="Result">The answer in the terms of the text whose key scores it.</param>
/// <param name="Correction">The correction that brought that key, if any.</param>
internal sealed record AnswerScoring(ScoredAnswer Result, Correction? Correction)
{
    /// <summary>The corrected parse of a response that an earlier release misread; otherwise, null.</summary>
    public string? Reread { get; init; }

    /// <summary>Whether the team has agreed to <see cref="Reread"/>.</summary>
    public bool AcceptsReread { get; init; }

    /// <summary>Whether the score may be wrong, which the team can review.</summary>
    public bool IsMisscored { get; init; }

    /// <summary>The text that scores the answer, with the key that its author wrote.</summary>
    public Question Text => Correction?.Text ?? Result.Question;

    /// <summary>That text with the key that counts, which the team may have changed.</summary>
    public Question Key => Correction?.Key ?? Result.Question;
}

/// <summary>An answer with its score.</summary>
/// <param name="Question">The variant used for grading.</param>
/// <param name="Response">The canonical response to that variant, or null if it's missing or was deleted.</param>
/// <param name="Score">The score, from 0 to 1.</param>
internal sealed record ScoredAnswer(Question Question, string? Response, double Score)
{
    /// <summary>Identifies equal answers without holding their text. It's stored, so it must never change.</summary>
    public string GetFingerprint(string? reread) => LinkKey.Hash(string.Create(
        CultureInfo.InvariantCulture, $"{Question.ContentHash} {Question.Seed} {Score} {Response}\n{reread}"));

    /// <summary>Scores the answer by another text's key, or returns null if it doesn't fit that text.</summary>
    /// <param name="pairs">The new index of each reworded part. Parts with equal texts need none.</param>
    public ScoredAnswer? Rescore(Question text, IReadOnlyDictionary<int, int> pairs)
    {
        if (text.DrawLike(Question) is not { } variant)
        {
            return null;
        }

        if (Response is null)
        {
            return this with { Question = variant };
        }

        var mapped = ResponseMapper.Map(Response, Question, variant, pairs);
        return mapped is null ? null : new ScoredAnswer(variant, mapped, variant.GradeAnswer(mapped).Score);
    }
}

using System.Collections.Immutable;
using Interview.Data.Hiring.Reports;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Numeric;

namespace Interview.Data.Upgrades;

/// <summary>
/// Scores an answer as updates and corrections did up to format 8. They reached every wording of a question, through
/// its original text, so any that changed the score of another wording is flagged for the team to review.
/// </summary>
/// <param name="Saved">The variant that was asked, the response, and the score that it got then.</param>
/// <param name="Reread">The corrected parse of a response that an earlier release misread; otherwise, null.</param>
/// <param name="Corrections">The corrections, oldest first, without exclusions.</param>
internal sealed record Format8Scoring(
    ScoredAnswer Saved, string? Reread, ImmutableArray<Format8Correction> Corrections)
{
    /// <summary>
    /// If the candidate saw an updated text, their answer to it, and each original part's index in that text.
    /// <see cref="Saved"/> is then that answer in the original's terms, where it has any.
    /// </summary>
    private (ScoredAnswer Answer, ImmutableArray<int> Places)? Updated { get; init; }

    /// <summary>The answer after all corrections.</summary>
    private ScoredAnswer Result => Corrections is [.., { Entry.Key: { } key, Text: ChoiceQuestion choice }]
        ? ScoreByKey(AfterTextCorrections, [.. key.Select(index => choice.Options[index].Text.Plain)])
        : AfterTextCorrections;

    /// <summary>Whether the score is still affected by a release misreading the answer or its options.</summary>
    private bool IsMisread
    {
        get
        {
            if (TextCorrections is not [.., var latest])
            {
                return Reread is not null;
            }

            var wasScoredByPosition = latest.Same is null;
            if (!wasScoredByPosition)
            {
                return false;
            }

            // Apply the same text again, but match its options by their wording.
            var rescored = this with { Corrections = Corrections.Add(latest with { Same = [] }) };
            return !rescored.AfterTextCorrections.Score.Equals(AfterTextCorrections.Score);
        }
    }

    private ImmutableArray<Format8Correction> TextCorrections =>
        Corrections.RemoveAll(correction => !correction.ChangesText);

    private ScoredAnswer AfterTextCorrections
    {
        get
        {
            var textCorrections = TextCorrections;
            if (textCorrections.IsEmpty)
            {
                return Saved;
            }

            var latest = textCorrections[^1];
            var wasScoredByPosition = latest.Same is null;
            return wasScoredByPosition
                ? ScoreByPosition(latest.Text.Draw(Saved.Question.Seed))
                : ApplyCorrections(textCorrections);
        }
    }

    private ScoredAnswer AfterRereading =>
        Reread is null ? Saved : Saved with { Response = Reread, Score = Saved.Question.GradeAnswer(Reread).Score };

    /// <summary>Returns an answer's score, and whether the team has to review it.</summary>
    public static (double Score, bool IsMisscored) Score(Format8Question question, ScoredAnswer asked, string? reread)
    {
        var corrections = question.Corrections.RemoveAll(correction => correction.Entry.IsLeftOut);
        var scoring = new Format8Scoring(asked, reread, corrections);
        if (FindUpdate(question, asked.Question) is { } text)
        {
            var saved = MapToOriginal(asked, text, question.Original);
            scoring = scoring with { Saved = saved, Updated = (asked, text.Places) };
        }

        var result = scoring.Result;
        var scoringText = corrections.LastOrDefault()?.Text ?? result.Question;

        // Without an update, a member saw both texts and the changes before they applied a correction.
        var hasOtherWordingsScore = !result.Score.Equals(asked.Score)
            && !question.Updates.IsEmpty
            && !TextComparison.HasVariant(scoringText, asked.Question);
        var isUnconverted = FindReplacedUnit(asked.Question, scoringText) is not null
            && asked.Rescore(scoringText, ImmutableDictionary<int, int>.Empty) is { } converted
            && !converted.Score.Equals(result.Score);
        return (result.Score, hasOtherWordingsScore || isUnconverted || scoring.IsMisread);
    }

    private static Format8Text? FindUpdate(Format8Question question, Question text) => question.Updates
        .Select(update => update.Entry)
        .LastOrDefault(entry => entry.Hash == text.ContentHash && entry.Hash != entry.OriginalHash);

    /// <summary>Maps an answer to the original text, so that the same corrections score it.</summary>
    private static ScoredAnswer MapToOriginal(ScoredAnswer answer, Format8Text text, Question original)
    {
        var originalIndexes = text.Places.Index().ToDictionary(pair => pair.Item, pair => pair.Index);
        var response = answer.Response is null ? null : RepeatUnit(answer.Response, answer.Question, original);
        if ((answer with { Response = response }).Rescore(original, originalIndexes) is not { } mapped)
        {
            return answer;
        }

        var hasOriginalKey = text.GradingHash == text.OriginalHash;
        return hasOriginalKey ? mapped with { Score = answer.Score } : mapped;
    }

    private static string? FindReplacedUnit(Question asked, Question other) =>
        asked is NumericQuestion { Unit: not "" and var unit } && (other as NumericQuestion)?.Unit != unit
            ? unit
            : null;

    /// <summary>Format 8 gave a number its unit twice, so most answers in a replaced unit kept their score.</summary>
    private static string RepeatUnit(string response, Question asked, Question other) =>
        FindReplacedUnit(asked, other) is { } unit ? $"{response} {unit}" : response;

    /// <summary>Gives full credit if the chosen option's text is among the correct ones, and none otherwise.</summary>
    private static ScoredAnswer ScoreByKey(ScoredAnswer answer, HashSet<string> correct)
    {
        if (answer.Response is null)
        {
            return answer;
        }

        var chosen = answer.Question.Describe(answer.Response).Plain;
        return answer with { Score = correct.Contains(chosen) ? 1 : 0 };
    }

    private ScoredAnswer ApplyCorrections(ImmutableArray<Format8Correction> corrections)
    {
        var answer = AfterRereading;
        foreach (var correction in corrections.Where(correction => correction.Same is not null))
        {
            answer = ApplyCorrection(answer, correction);
        }

        return answer;
    }

    /// <summary>Rescores an answer against corrected text. An answer that can't be mapped is left unchanged.</summary>
    private ScoredAnswer ApplyCorrection(ScoredAnswer before, Format8Correction correction)
    {
        var asked = Updated?.Answer ?? Saved;
        if (correction.Text.DrawLike(asked.Question) is not { } variant)
        {
            return before;
        }

        var response = Reread ?? asked.Response;
        if (response is null)
        {
            return before with { Question = variant };
        }

        var pairs = correction.Same!;
        if (Updated is { Places: var places })
        {
            pairs = pairs.Where(pair => pair.Key < places.Length)
                .ToDictionary(pair => places[pair.Key], pair => pair.Value);
        }

        var mapped = ResponseMapper.Map(RepeatUnit(response, asked.Question, variant), asked.Question, variant, pairs);
        return mapped is null ? before : new ScoredAnswer(variant, mapped, variant.GradeAnswer(mapped).Score);
    }

    private ScoredAnswer ScoreByPosition(Question variant)
    {
        if (Saved.Response is null || variant.Read(Saved.Response).Response is not { } readable)
        {
            return Saved with { Question = variant };
        }

        return new ScoredAnswer(variant, Saved.Response, variant.GradeAnswer(readable).Score);
    }
}

using System.Collections.Immutable;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets.Updating;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Open;
using Interview.Questions.Kinds.SingleChoice;

namespace Interview.Data.Upgrades;

/// <summary>Every text and key that a question had in one test, up to format 8.</summary>
/// <param name="Updates">The texts that updates introduced, oldest first.</param>
/// <param name="Corrections">The corrections, oldest first.</param>
/// <param name="Answers">The answers as they were saved, each with its corrected parse, if it has one.</param>
internal sealed record Format8Question(
    Question Original,
    ImmutableArray<(Format8Text Entry, Question Text)> Updates,
    ImmutableArray<Format8Correction> Corrections,
    ImmutableArray<(ScoredAnswer Asked, string? Reread)> Answers)
{
    private const string OriginalKeyReason = "An earlier release scored every wording by the original answer.";

    private int RescoringCount => Corrections.Count(correction => !correction.Entry.IsLeftOut);

    private bool IsConverted =>
        Corrections.Any(correction => correction.Entry is { Assumed: not null } or { Confirmed: not null })
        || Updates.Any(update => update.Entry.GradingHash is null);

    /// <summary>Whether a rewording came with another key, whose correction may have been undone since.</summary>
    private bool HasRewordingWithOtherKey => Updates.Any(update =>
        update.Entry.GradingHash != Original.ContentHash && !TextComparison.IsSameWording(update.Text, Original));

    /// <summary>Returns the question with corrections that give each answer the same score by today's rules.</summary>
    public Format8Question Convert()
    {
        if (Original is OpenQuestion or CodeQuestion || IsConverted)
        {
            return this;
        }

        var converted = this with { Corrections = AssumeWordings(Corrections) };
        if (RescoringCount == 0)
        {
            if (!HasRewordingWithOtherKey && ListDoubtfulScores(converted).Count == 0)
            {
                return this;
            }

            // Today, only a correction can carry the original's key to another wording.
            var entry = new CorrectionEntry(Original.ContentHash, OriginalKeyReason, Guid.Empty);
            var originalKey = new Format8Correction(Original, entry, PairByPosition());
            converted = this with { Corrections = AssumeWordings(Corrections.Insert(0, originalKey)) };
        }

        var scores = ListDoubtfulScores(converted);
        if (scores.Count == 0)
        {
            return converted;
        }

        var latest = converted.Corrections.Last(correction => !correction.Entry.IsLeftOut);
        var withScores = latest with { Entry = latest.Entry with { DoubtfulScores = scores } };
        return converted with { Corrections = converted.Corrections.Replace(latest, withScores) };
    }

    public KeyHistory ToHistory() => new(
        Original,
        [.. Updates.Select(update => (ToUpdatedText(update.Entry), update.Text))],
        [.. Corrections.Select(correction => correction.ToCorrection())]);

    private static UpdatedText ToUpdatedText(Format8Text text) => new(text.Question, text.Hash, text.OriginalHash);

    /// <summary>A correction reached every wording, through the parts of the original.</summary>
    private ImmutableArray<Format8Correction> AssumeWordings(ImmutableArray<Format8Correction> corrections)
    {
        var converted = new List<Format8Correction>();
        var same = PairByPosition();
        foreach (var correction in corrections)
        {
            // A new key has the text of the correction before it.
            if (correction.ChangesText)
            {
                same = correction.Same ?? PairByPosition();
            }

            var assumed = correction.Entry.IsLeftOut ? null : PairEachText(same);
            converted.Add(correction with { Entry = correction.Entry with { Assumed = assumed } });
        }

        return [.. converted];
    }

    private Dictionary<int, int> PairByPosition() =>
        QuestionPart.Extract(Original).ToDictionary(part => part.Index, part => part.Index);

    private Dictionary<string, Dictionary<int, int>> PairEachText(Dictionary<int, int> same)
    {
        var pairs = new Dictionary<string, Dictionary<int, int>>(StringComparer.Ordinal);
        foreach (var (text, _) in Updates)
        {
            pairs[text.Hash] = same.Where(pair => pair.Key < text.Places.Length)
                .ToDictionary(pair => text.Places[pair.Key], pair => pair.Value);
        }

        pairs[Original.ContentHash] = same;
        return pairs;
    }

    /// <summary>Lists the scores that today's rules would change, and those that the team has to review.</summary>
    private SortedDictionary<string, double> ListDoubtfulScores(Format8Question converted)
    {
        var history = converted.ToHistory();
        var scores = new SortedDictionary<string, double>(StringComparer.Ordinal);
        foreach (var (asked, reread) in Answers.Concat(ListPossibleChoices()).Distinct())
        {
            var (score, isMisscored) = Format8Scoring.Score(this, asked, reread);
            var today = history.Score(asked, reread);
            if (!score.Equals(today.Result.Score) || (isMisscored && !today.IsMisscored))
            {
                scores[asked.GetFingerprint(reread)] = score;
            }
        }

        return scores;
    }

    /// <summary>Reports show which options count as correct, even if no one has chosen them.</summary>
    private IEnumerable<(ScoredAnswer Asked, string? Reread)> ListPossibleChoices() =>
        from text in Updates.Select(update => update.Text).Prepend(Original)
        where text is SingleChoiceQuestion { Family: null }
        from index in Enumerable.Range(0, text.OptionCount)
        select (new ScoredAnswer(text, $"{index}", text.GradeAnswer($"{index}").Score), (string?)null);
}

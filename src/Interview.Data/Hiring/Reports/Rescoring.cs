using System.Collections.Immutable;
using System.Text.Json;
using Interview.Data.Hiring.Assessing;
using Interview.Questions;

namespace Interview.Data.Hiring.Reports;

/// <summary>Works out which other wordings a new key reaches. Updates and corrections both go through it.</summary>
/// <param name="history">The question's texts and keys, without the new one.</param>
/// <param name="correction">The new key, with nothing confirmed.</param>
internal sealed class Rescoring(KeyHistory history, Correction correction)
{
    public KeyHistory History => history;

    /// <summary>Lists the first text of each wording that the key doesn't reach unasked.</summary>
    public List<Question> ListOtherWordings()
    {
        var wordings = new List<Question>();
        foreach (var text in history.Texts.Where(text => !TextComparison.IsSameWording(text, correction.Text)))
        {
            if (!wordings.Exists(wording => TextComparison.IsSameWording(text, wording)))
            {
                wordings.Add(text);
            }
        }

        return wordings;
    }

    /// <summary>Lists the hashes of the test's texts that have this wording.</summary>
    public HashSet<string> ListHashes(Question wording) => history.Texts
        .Where(text => TextComparison.IsSameWording(text, wording))
        .Select(text => text.ContentHash)
        .ToHashSet(StringComparer.Ordinal);

    /// <summary>Compares a wording with the new text, and finds who would gain or lose.</summary>
    public EarlierText Compare(Question wording, AskedTexts asked, IEnumerable<EarlierTextChoice> choices)
    {
        var variants = TextComparison.PairVariants(wording, correction.Key);
        var match = PartMatch.Suggest(variants);
        var chosen = choices.FirstOrDefault(choice => choice.Test == asked.Test && choice.Hash == wording.ContentHash);
        var pairs = match.KeepReworded(chosen?.Pairs ?? match.Indexes);
        var choice = new EarlierTextChoice(asked.Test, wording.ContentHash, pairs);
        var hashes = ListHashes(wording);
        var changes = ListChanges(asked.ListAnswers(hashes), choice);

        // Names and points are left out, because neither changes what's being confirmed.
        var basis = LinkKey.Hash(JsonSerializer.Serialize(new
        {
            choice,
            correction.Entry.CorrectedHash,
            correction.Entry.Key,
            Scores = changes.Select(change => new { change.Candidate, change.Before, change.After }),
        }));
        var (oldText, newText) = variants[0];
        return new EarlierText(
            correction.Text.Title,
            Show(oldText, history.FindKey(oldText).Key.DrawLike(oldText) ?? oldText),
            Show(newText, newText),
            choice with { ConfirmedBasis = chosen?.ConfirmedBasis == basis ? basis : null },
            basis)
        {
            Reworded = match.Reworded,
            Changes = [.. changes.Select(change => change.Shown)],
            Taking = asked.CountRunning(hashes),
        };
    }

    /// <summary>Returns the correction that also reaches those of these wordings that are confirmed.</summary>
    public Correction Confirm(IEnumerable<EarlierText> texts) =>
        Extend(texts.Where(text => text.IsConfirmed).Select(text => text.Choice));

    private static ShownText Show(Question text, Question key) => new(
        text.Prompt,
        [.. QuestionContent.ListOptions(text)],
        QuestionContent.GetSetup(text),
        QuestionContent.DescribeKey(key));

    private Correction Extend(IEnumerable<EarlierTextChoice> choices)
    {
        var confirmed = choices.ToImmutableDictionary(
            choice => choice.Hash, choice => choice.Pairs.ToDictionary(), StringComparer.Ordinal);
        return correction with { Entry = correction.Entry with { Confirmed = confirmed } };
    }

    private List<Change> ListChanges(
        IEnumerable<(GradedAttempt Attempt, AttemptItem Item)> answers, EarlierTextChoice choice)
    {
        var unconfirmed = history.With(correction);
        var confirmed = history.With(Extend([choice]));
        var changes = new List<Change>();
        foreach (var (attempt, item) in answers)
        {
            var before = unconfirmed.Score(item.Asked, item.Scoring.Reread).Result.Score;
            var after = confirmed.Score(item.Asked, item.Scoring.Reread).Result.Score;
            if (!before.Equals(after) && attempt is { Candidate: { } candidate, IsTrial: false })
            {
                var shown = new AnswerChange(
                    candidate.Name ?? $"Candidate {candidate.Number}",
                    item.Asked.Question.Describe(item.Asked.Response!).Plain,
                    before * item.Points,
                    after * item.Points);
                changes.Add(new Change(candidate.Id, before, after, shown));
            }
        }

        return changes;
    }

    private sealed record Change(Guid Candidate, double Before, double After, AnswerChange Shown);
}

using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Upgrades;

/// <summary>A hiring test's attempts, with its updates and corrections as formats up to 8 stored them.</summary>
/// <param name="Questions">The questions that were updated or corrected.</param>
internal sealed record Format8Test(StoredAttempts Stored, Format8Map Map, ImmutableArray<Format8Question> Questions)
{
    /// <summary>Loads a test. Call it in a transaction.</summary>
    /// <param name="sessions">The IDs of the attempts to load.</param>
    public static async Task<Format8Test> Load(
        InterviewDb db,
        QuestionSnapshots snapshots,
        AssessmentRow test,
        IQueryable<Guid> sessions,
        CancellationToken cancel)
    {
        await AddMissingEntries(db, test.Id, cancel);
        var attempts = new GradedAttempts(snapshots, new QuestionRevisions(snapshots));
        var stored = await attempts.LoadStored(db, test, sessions, only: null, cancel);
        var entries = await db.Corrections.Where(row => row.AssessmentId == test.Id)
            .ToDictionaryAsync(row => row.ContentHash, row => row.Entries!, StringComparer.Ordinal, cancel);
        var map = Format8Map.Of(test);
        var questions = new List<Format8Question>();
        foreach (var item in stored.Set.Items)
        {
            var texts = map.Texts.Where(text => text.OriginalHash == item.ContentHash).ToList();
            var json = JsonNode.Parse(entries.GetValueOrDefault(item.ContentHash, "[]"))!.AsArray();
            if (texts.Count > 0 || json.Count > 0)
            {
                var original = await attempts.LoadQuestion(db, item, cancel);
                questions.Add(new Format8Question(
                    original,
                    [.. texts.Select(text => (text, stored.Texts[text.Hash]))],
                    [.. stored.GetCorrections(item.ContentHash).Zip(json, Format8Correction.Of)],
                    [.. ListAnswers(stored, original)]));
            }
        }

        return new Format8Test(stored, map, [.. questions]);
    }

    /// <summary>Returns the attempts in a form that today's rules give the same scores.</summary>
    public StoredAttempts Convert() => Stored with
    {
        Corrections = Stored.Corrections.SetItems(Questions.Select(question =>
            KeyValuePair.Create(question.Original.ContentHash, question.Convert().ToHistory().Corrections))),
    };

    public async Task SaveCorrections(InterviewDb db, Format8Question question, CancellationToken cancel)
    {
        if (question.Corrections is not [.., var last])
        {
            return;
        }

        var test = Stored.Assessment.Id;
        var hash = question.Original.ContentHash;
        var entries = new JsonArray([.. question.Corrections.Select(correction => correction.ToJson())]);
        await db.Corrections.Where(row => row.AssessmentId == test && row.ContentHash == hash)
            .ExecuteDeleteAsync(cancel);
        db.Corrections.Add(new CorrectionRow
        {
            AssessmentId = test,
            ContentHash = hash,
            QuestionId = question.Original.Id,
            CorrectedHash = last.Entry.CorrectedHash,
            Entries = entries.ToJsonString(),
        });
    }

    /// <summary>The first releases stored only a question's latest correction, without an entry.</summary>
    private static async Task AddMissingEntries(InterviewDb db, Guid test, CancellationToken cancel)
    {
        var missing = db.Corrections.Where(row => row.AssessmentId == test && row.Entries == null);
        foreach (var hash in await missing.Select(row => row.CorrectedHash).ToListAsync(cancel))
        {
            var entries = CorrectionEntry.Serialize([new CorrectionEntry(hash, Reason: "", Guid.Empty)]);
            await missing.Where(row => row.CorrectedHash == hash)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Entries, entries), cancel);
        }
    }

    private static IEnumerable<(ScoredAnswer Asked, string? Reread)> ListAnswers(
        StoredAttempts stored, Question original) =>
        from attempt in stored.Attempts
        from answer in attempt.Answers
        where stored.Map.GetOriginalHash(answer.ContentHash) == original.ContentHash
        let asked = stored.ReadAnswer(answer, needsVariant: true)
        where asked.Response is not null
        select (asked, answer.Reread);
}

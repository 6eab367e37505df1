using System.Collections.Immutable;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Interview.Data.Teams;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Items;
using Interview.Data.Teams.Lines;
using Interview.Data.Teams.Reports;
using Interview.Data.Teams.Updates;
using Interview.Data.Teams.Webhooks;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Upgrades;

/// <summary>
/// Repairs the scores that an update of format 7 swapped, because it paired reworded options by position. Reopens the
/// decisions that they led to.
/// </summary>
/// <remarks>The answers themselves never changed, so only the stored pairs have to.</remarks>
internal sealed class Step05SwappedAnswers(QuestionSnapshots snapshots, TimeProvider time) : IUpgradeStep
{
    private const string UpdateReason = "The question was edited.";

    private const string RepairedReason =
        "An update had swapped right and wrong answers, and upgrading the app repaired that.";

    private const string UncertainReason = $"{UpdateReason} An earlier release of this app assumed which of its "
        + "options were only reworded. If one was replaced instead, exclude the question.";

    /// <summary>Checks each test once, in a transaction of its own.</summary>
    public async Task Run(InterviewDb db, CancellationToken cancel)
    {
        var updated = await db.Assessments.Where(row => row.VersionMap != null).ToListAsync(cancel);
        foreach (var test in updated.Where(row => VersionMap.Of(row).Texts.Any(text => !text.IsVerified)))
        {
            await using var transaction = await db.Database.BeginTransactionAsync(cancel);
            var work = new TeamContext(db, Guid.Empty, test.OrganizationId, TeamRole.Owner, time.GetNow());
            await work.Lock();
            var current = await work.QueryAssessment(test.Id).SingleAsync(cancel);
            await Repair(work, current, cancel);
            await transaction.CommitAsync(cancel);
            db.ChangeTracker.Clear();
        }
    }

    /// <summary>Gives the correction that an update made its repaired pairs, or says that they're uncertain.</summary>
    private static Correction RepairCorrection(
        Correction correction, Question original, UpdatedText stored, UpdatedText repaired)
    {
        var entry = correction.Entry;
        var isFromUpdate = entry is { Reason: UpdateReason, Same: not null }
            && entry.CorrectedHash == stored.Hash
            && entry.Same.OrderBy(pair => pair.Key).Select(pair => pair.Value).SequenceEqual(stored.Places);
        if (!isFromUpdate)
        {
            return correction;
        }

        if (!repaired.Places.SequenceEqual(stored.Places))
        {
            var pairs = repaired.Places.Index().ToDictionary(pair => pair.Index, pair => pair.Item);
            entry = entry with { Same = pairs, Reason = RepairedReason };
        }

        if (GuessedPairs.AffectScores(original, correction.Text, repaired.Places))
        {
            entry = entry with { Reason = UncertainReason };
        }

        return correction with { Entry = entry };
    }

    private async Task Repair(TeamContext work, AssessmentRow test, CancellationToken cancel)
    {
        var attempts = new GradedAttempts(snapshots, new QuestionRevisions(snapshots));
        var finished = GradedAttempts.QueryFinishedIds(work.Db, test.Id, work.Now);
        var before = await attempts.LoadStored(work.Db, test, finished, only: null, cancel);
        var after = before;
        foreach (var item in before.Set.Items.Where(item => before.Map.FindLatest(item.ContentHash) is not null))
        {
            after = await RepairQuestion(work.Db, after, await attempts.LoadQuestion(work.Db, item, cancel), cancel);
            await Corrections.ReplaceCorrections(
                work, test.Id, item.Question, item.ContentHash, after.GetCorrections(item.ContentHash));
        }

        await SetUpdateWriter.SaveTest(work, test with { VersionMap = after.Map.Serialize() });
        await work.Db.SaveChangesAsync(cancel);
        var estimates = await StoredEstimates.Load(work.Db, test.Id, cancel);
        var changes = ComparableUpdate.Compare(before, after, estimates).Changes;
        if (changes.IsEmpty)
        {
            return;
        }

        await ReopenedDecisions.Reopen(work, changes, Guid.CreateVersion7(work.Now), RepairedReason);
        await FinalResultPublisher.FlagAssessment(work, test.Id);
        var details = new AuditDetails
        {
            Detail = $"{EditEffect.Rescored}",
            Reason = RepairedReason,
            Affected = changes.Length,
        };
        await work.WriteAuditEntry(TeamAction.UpdatedTest, test.Id, details);
    }

    /// <summary>Repeats a question's updates in order, each from the text before it.</summary>
    private async Task<StoredAttempts> RepairQuestion(
        InterviewDb db, StoredAttempts stored, Question original, CancellationToken cancel)
    {
        var texts = stored.Map.Texts;
        var corrections = stored.GetCorrections(original.ContentHash);
        var previous = original;
        ImmutableArray<int> storedPlaces = [.. QuestionPart.Extract(original).Select(part => part.Index)];
        var repairedPlaces = storedPlaces;
        foreach (var (index, text) in texts.Index().Where(entry => entry.Item.OriginalHash == original.ContentHash))
        {
            var question = await snapshots.Load(db, text.Question, text.Hash, cancel);
            ImmutableArray<int> moves = [.. storedPlaces.Zip(text.Places).Order().Select(pair => pair.Second)];
            if (!text.IsVerified)
            {
                moves = GuessedPairs.UndoSwaps(previous, question, moves);
            }

            var repaired = text with { Places = [.. repairedPlaces.Select(place => moves[place])], IsVerified = true };
            if (!text.IsVerified)
            {
                corrections = [.. corrections.Select(other => RepairCorrection(other, original, text, repaired))];
            }

            texts = texts.SetItem(index, repaired);
            previous = question;
            storedPlaces = text.Places;
            repairedPlaces = repaired.Places;
        }

        return stored with
        {
            Map = stored.Map with { Texts = texts },
            Corrections = stored.Corrections.SetItem(original.ContentHash, corrections),
        };
    }
}

using System.Collections.Immutable;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets.Updating;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Upgrades;

/// <summary>
/// Repairs the scores that an update of format 7 swapped, because it paired reworded options by position. Reopens the
/// decisions that they led to.
/// </summary>
/// <remarks>The answers themselves never changed, so only the stored pairs have to.</remarks>
internal sealed class Step05SwappedAnswers(
    QuestionSnapshots snapshots, TimeProvider time, ILogger<Step05SwappedAnswers> log) : IUpgradeStep
{
    private const string UpdateReason = "The question was edited.";

    private const string RepairedReason =
        "An update had swapped right and wrong answers, and upgrading the app repaired that.";

    private const string UncertainReason = $"{UpdateReason} An earlier release of this app assumed which of its "
        + "options were only reworded. If one was replaced instead, exclude the question.";

    /// <summary>Checks each test once, in a transaction of its own.</summary>
    public async Task Run(InterviewDb db, CancellationToken cancel)
    {
        var tests = await db.Assessments.Where(row => row.VersionMap != null)
            .Select(row => new { row.Id, row.TeamId })
            .ToListAsync(cancel);
        foreach (var test in tests)
        {
            var context = new TeamContext(db, Guid.Empty, test.TeamId, TeamRole.Owner, time.GetNow());
            await Conversion.Run(db, log, test.Id, () => Repair(context, test.Id, cancel), cancel);
        }
    }

    /// <summary>Repeats a question's updates in order, each from the text before it.</summary>
    private static Format8Question RepairQuestion(Format8Question question)
    {
        var original = question.Original;
        var updates = new List<(Format8Text Entry, Question Text)>();
        var corrections = question.Corrections;
        var previous = original;
        ImmutableArray<int> storedIndexes = [.. QuestionPart.Extract(original).Select(part => part.Index)];
        var repairedIndexes = storedIndexes;
        foreach (var (entry, text) in question.Updates)
        {
            ImmutableArray<int> moves = [.. storedIndexes.Zip(entry.Places).Order().Select(pair => pair.Second)];
            if (!entry.IsVerified)
            {
                moves = GuessedPairs.UndoSwaps(previous, text, moves);
            }

            var repaired =
                entry with { Places = [.. repairedIndexes.Select(index => moves[index])], IsVerified = true };
            if (!entry.IsVerified)
            {
                corrections = [.. corrections.Select(other => RepairCorrection(other, original, entry, repaired))];
            }

            updates.Add((repaired, text));
            previous = text;
            storedIndexes = entry.Places;
            repairedIndexes = repaired.Places;
        }

        return question with { Updates = [.. updates], Corrections = corrections };
    }

    /// <summary>Gives the correction that an update made its repaired pairs, or says that they're uncertain.</summary>
    private static Format8Correction RepairCorrection(
        Format8Correction correction, Question original, Format8Text stored, Format8Text repaired)
    {
        var entry = correction.Entry;
        var isFromUpdate = correction is { Entry.Reason: UpdateReason, Same: not null }
            && entry.CorrectedHash == stored.Hash
            && correction.Same.OrderBy(pair => pair.Key).Select(pair => pair.Value).SequenceEqual(stored.Places);
        if (!isFromUpdate)
        {
            return correction;
        }

        if (!repaired.Places.SequenceEqual(stored.Places))
        {
            var pairs = repaired.Places.Index().ToDictionary(pair => pair.Index, pair => pair.Item);
            correction = correction with { Same = pairs };
            entry = entry with { Reason = RepairedReason };
        }

        if (GuessedPairs.AffectScores(original, correction.Text, repaired.Places))
        {
            entry = entry with { Reason = UncertainReason };
        }

        return correction with { Entry = entry };
    }

    private static async Task ReopenDecisions(
        TeamContext context, Format8Test before, Format8Test after, CancellationToken cancel)
    {
        var test = before.Stored.Assessment;
        var estimates = await StoredEstimates.Load(context.Db, test.Id, cancel);
        var cohort = new Cohort(previous: null, ImmutableHashSet<Guid>.Empty, before.Convert(), estimates);
        var changes = ComparableUpdate.Compare(cohort, after.Convert()).Changes;
        if (changes.IsEmpty)
        {
            return;
        }

        await ReopenedDecisions.Reopen(context, changes, Guid.CreateVersion7(context.Now), RepairedReason);
        await FinalResultPublisher.FlagAssessment(context, test.Id);
        var details = new AuditDetails
        {
            Detail = $"{EditEffect.Rescored}",
            Reason = RepairedReason,
            Affected = changes.Length,
        };
        await context.WriteAuditEntry(TeamAction.UpdatedTest, test.Id, details);
    }

    private async Task Repair(TeamContext context, Guid id, CancellationToken cancel)
    {
        await context.Lock();
        var test = await context.QueryAssessment(id).SingleAsync(cancel);
        if (Format8Map.Of(test).Texts.All(text => text.IsVerified))
        {
            return;
        }

        var finished = GradedAttempts.QueryFinishedIds(context.Db, id, context.Now);
        var before = await Format8Test.Load(context.Db, snapshots, test, finished, cancel);
        var after = before with { Questions = [.. before.Questions.Select(RepairQuestion)] };
        var map = before.Map;
        foreach (var (stored, repaired) in before.Questions.Zip(after.Questions))
        {
            await after.SaveCorrections(context.Db, repaired, cancel);
            foreach (var (storedUpdate, repairedUpdate) in stored.Updates.Zip(repaired.Updates))
            {
                map = map with { Texts = map.Texts.Replace(storedUpdate.Entry, repairedUpdate.Entry) };
            }
        }

        await SetUpdateWriter.SaveTest(context, test with { VersionMap = map.Serialize() });
        await context.Db.SaveChangesAsync(cancel);
        await ReopenDecisions(context, before, after, cancel);
    }
}

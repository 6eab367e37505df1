using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Reports;

/// <summary>
/// Regrades answers against a corrected question or answer key, or excludes the question. Answers and their original
/// scores never change: each correction is a separate entry, and undoing it removes the entry.
/// </summary>
public sealed class Corrections(
    TeamAuthorizer authorizer,
    TeamQuestionStore questionStore,
    IQuestionSource bank,
    ReservedQuestionPolicy reserved,
    QuestionSnapshots questions,
    CohortCache cohorts)
{
    /// <summary>The maximum length of a correction's reason, in characters.</summary>
    public const int MaxReasonLength = 500;

    private const int MaxAttempts = 10;

    private delegate Task Commit(TeamContext context);

    /// <summary>Previews a correction's effects, or returns null if <see cref="Apply"/> would reject it.</summary>
    public Task<CorrectionPreview?> Preview(
        Guid user,
        Guid teamId,
        Guid assessment,
        CorrectionRequest correction,
        CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Curate, async context =>
        {
            if (await Plan(context, assessment, correction, cancel) is not var (_, _, preview))
            {
                return null;
            }

            return await HideDecisions(context, preview, cancel);
        }, cancel);

    /// <summary>
    /// Applies a correction, and reopens the decisions that it contradicts. A new text must be current, be of the same
    /// kind, and have no rubric. It's refused if a confirmation is outdated.
    /// </summary>
    public Task<Result<Done>> Apply(
        Guid user,
        Guid teamId,
        Guid assessment,
        CorrectionRequest correction,
        string reason,
        CancellationToken cancel = default) =>
        PlanAndCommit(user, teamId, assessment, async reader =>
        {
            if (string.IsNullOrWhiteSpace(reason) || reason.Length > MaxReasonLength)
            {
                return new TeamRefusal.InvalidCorrectionReason(MaxReasonLength);
            }

            if (await Plan(reader, assessment, correction, cancel) is not var (planner, next, preview))
            {
                return await RefuseIfVisible(reader, assessment, new TeamRefusal.InvalidCorrection(), cancel);
            }

            if (correction.Choices.Any(choice => choice.IsOutdated(preview.EarlierTexts)))
            {
                return new TeamRefusal.EditConflict();
            }

            if (!preview.CanApply)
            {
                return new TeamRefusal.InvalidCorrection();
            }

            return new Commit(context => SaveCorrection(context, planner, next, preview.Changes, reason.Trim()));
        }, cancel);

    /// <summary>Previews undoing a correction, or returns null if it isn't the question's latest.</summary>
    public Task<CorrectionPreview?> PreviewUndo(
        Guid user,
        Guid teamId,
        Guid assessment,
        string contentHash,
        int number,
        CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Curate, async context =>
        {
            var planner = await FindUndoable(context, assessment, contentHash, number, cancel);
            if (planner is null)
            {
                return null;
            }

            return await HideDecisions(context, planner.PreviewUndo(), cancel);
        }, cancel);

    /// <summary>
    /// Undoes a question's latest correction. Restores the decisions that it reopened, and reopens later decisions that
    /// the undo contradicts.
    /// </summary>
    public Task<Result<Done>> Undo(
        Guid user,
        Guid teamId,
        Guid assessment,
        string contentHash,
        int number,
        CancellationToken cancel = default) =>
        PlanAndCommit(user, teamId, assessment, async reader =>
        {
            if (await FindUndoable(reader, assessment, contentHash, number, cancel) is not { } planner)
            {
                return await RefuseIfVisible(reader, assessment, new TeamRefusal.NotLatestCorrection(), cancel);
            }

            var changes = planner.PreviewUndo().Changes;
            return new Commit(context => SaveUndo(context, planner, changes));
        }, cancel);

    /// <summary>Hides the decisions about candidates for whom the member still owes a scorecard.</summary>
    internal static async Task<CorrectionPreview> HideDecisions(
        TeamContext context, CorrectionPreview preview, CancellationToken cancel)
    {
        var unscored = await LiveInterviewPanels.ListUnscoredCandidates(context, cancel);
        return preview with { Changes = [.. preview.Changes.Select(Hide)], Kept = [.. preview.Kept.Select(Hide)] };

        ScoreChange Hide(ScoreChange change) => unscored.Contains(change.Candidate)
            ? change with { Decision = Decision.Open, SentDecision = null }
            : change;
    }

    private static async Task<Refusal> RefuseIfVisible(
        TeamContext context, Guid assessment, Refusal refusal, CancellationToken cancel) =>
        await context.QueryAssessment(assessment).AnyAsync(cancel) ? refusal : new Refusal.NotFound();

    private static async Task SaveCorrection(
        TeamContext context,
        CorrectionPlanner planner,
        Correction next,
        ImmutableArray<ScoreChange> changes,
        string reason)
    {
        var assessment = planner.Stored.Assessment.Id;
        var entry = next.Entry with { Reason = reason, DecisionId = Guid.CreateVersion7(context.Now) };
        await QuestionSnapshots.Save(context.Db, next.Text);
        var all = planner.Corrections.Add(next with { Entry = entry });
        await ReplaceCorrections(context, assessment, planner.Asked.Id, planner.Asked.ContentHash, all);
        var explanation = $"“{planner.Asked.Title}” was {(next.IsLeftOut ? "left out" : "re-scored")}: {reason}";
        await ReopenedDecisions.Reopen(context, changes, entry.DecisionId, explanation);
        await FinalResultPublisher.FlagAssessment(context, assessment);
        await context.WriteAuditEntry(
            next.IsLeftOut ? TeamAction.LeftOutQuestion : TeamAction.CorrectedQuestion,
            assessment,
            new AuditDetails { Detail = planner.Asked.Title, Reason = reason, Affected = changes.Length });
    }

    private static async Task SaveUndo(
        TeamContext context, CorrectionPlanner planner, ImmutableArray<ScoreChange> changes)
    {
        var assessment = planner.Stored.Assessment.Id;
        var last = planner.Corrections[^1];
        var reason = $"{(last.IsLeftOut ? "Leaving out" : "Re-scoring")} “{planner.Asked.Title}” was undone.";
        await ReopenedDecisions.Restore(context, assessment, last.Entry.DecisionId, reason);
        await ReopenedDecisions.Reopen(context, changes, Guid.CreateVersion7(context.Now), reason);
        await ReplaceCorrections(
            context, assessment, planner.Asked.Id, planner.Asked.ContentHash, planner.Corrections[..^1]);
        await FinalResultPublisher.FlagAssessment(context, assessment);
        await context.WriteAuditEntry(
            TeamAction.UndidCorrection,
            assessment,
            new AuditDetails { Detail = planner.Asked.Title, Affected = changes.Length });
    }

    internal static async Task ReplaceCorrections(
        TeamContext context, Guid assessment, string id, string hash, ImmutableArray<Correction> all)
    {
        await context.Db.Corrections
            .Where(row => row.AssessmentId == assessment && row.ContentHash == hash)
            .ExecuteDeleteAsync();
        if (all is [.., var last])
        {
            context.Db.Corrections.Add(new CorrectionRow
            {
                AssessmentId = assessment,
                ContentHash = hash,
                QuestionId = id,
                CorrectedHash = last.Text.ContentHash,
                Entries = CorrectionEntry.Serialize(all.Select(correction => correction.Entry)),
            });
        }
    }

    /// <summary>Re-scores outside the transaction, and starts over if the assessment changes meanwhile.</summary>
    private async Task<Result<Done>> PlanAndCommit(
        Guid user,
        Guid teamId,
        Guid assessment,
        Func<TeamContext, Task<Result<Commit>>> plan,
        CancellationToken cancel)
    {
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            var version = await authorizer.Read(
                user, teamId, TeamRight.Curate, context => ScoreVersion.Load(context, assessment, cancel), cancel);
            var planned = await authorizer.ReadResult(user, teamId, TeamRight.Curate, plan, cancel);
            if (planned is not Commit commit)
            {
                return planned.Refusal!;
            }

            var result = await authorizer.Write(user, teamId, TeamRight.Curate, async context =>
            {
                await context.Lock();
                if (await ScoreVersion.Load(context, assessment, CancellationToken.None) != version)
                {
                    return new TeamRefusal.EditConflict();
                }

                await commit(context);
                return new Done();
            }, cancel);
            if (result is not TeamRefusal.EditConflict)
            {
                return result;
            }
        }

        return new TeamRefusal.EditConflict();
    }

    private async Task<(CorrectionPlanner Planner, Correction Next, CorrectionPreview Preview)?> Plan(
        TeamContext context, Guid assessment, CorrectionRequest request, CancellationToken cancel)
    {
        var running = await GradedAttempts.CountRunning(context.Db, assessment, context.Now, cancel);
        var planner = await LoadPlanner(context, assessment, request.ContentHash, cancel);
        if (planner is null)
        {
            return null;
        }

        var id = planner.Asked.Id;
        var published = bank.FindPublic(id)
            ?? (await reserved.ListAllowed(context, bank, cancel)).FirstOrDefault(question => question.Id == id)
            ?? (await questionStore.ListPublished(context, cancel)).Find(question => question.Id == id);
        planner = planner with { Running = running };
        return planner.PlanNext(request, published) is var (next, preview) ? (planner, next, preview) : null;
    }

    private async Task<CorrectionPlanner?> FindUndoable(
        TeamContext context, Guid assessment, string hash, int number, CancellationToken cancel)
    {
        var planner = await LoadPlanner(context, assessment, hash, cancel);
        if (planner?.Corrections is not [.., var last] || last.Number != number || !last.CanUndo)
        {
            return null;
        }

        var earlier = await ReopenedDecisions.ListDecidedBefore(context, assessment, last.Entry.DecisionId, cancel);
        return planner with { DecidedEarlier = earlier };
    }

    private async Task<CorrectionPlanner?> LoadPlanner(
        TeamContext context, Guid assessment, string hash, CancellationToken cancel)
    {
        var row = await context.QueryAssessment(assessment).SingleOrDefaultAsync(cancel);
        if (row is null)
        {
            return null;
        }

        var set = await TeamQueries.LoadVersion(context.Db, row.SetId, row.Version, cancel);
        var asked = set.Items.FirstOrDefault(item => item.ContentHash == hash);
        if (asked is null)
        {
            return null;
        }

        return new CorrectionPlanner(
            await questions.Load(context.Db, asked.Question, hash, cancel),
            await cohorts.Load(context, row, cancel));
    }
}

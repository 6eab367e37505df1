using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Sets.Updating;

/// <summary>An update that was computed outside a transaction.</summary>
/// <param name="DecisionId">The ID shared by the decisions that it reopens.</param>
internal sealed record SetUpdatePlan(
    PendingEdits Pending, SetUpdateRequest Request, List<TestUpdatePlan> Tests, Guid DecisionId)
{
    public IEnumerable<EarlierText> EarlierTexts => Tests.SelectMany(test => test.EarlierTexts);

    /// <summary>Whether the member confirmed other changes than those that the update would make.</summary>
    public bool HasOutdatedChoice => Request.Choices.Any(choice => choice.IsOutdated(EarlierTexts));
}

/// <summary>What an update does to one test.</summary>
internal sealed record TestUpdatePlan(StoredAttempts Before, TestActivity Activity, EditEffect Effect)
{
    public AssessmentRow Test => Before.Assessment;

    /// <summary>The scoring afterward, if earlier attempts stay in one ranking with later ones.</summary>
    public StoredAttempts? After { get; init; }

    public List<EarlierText> EarlierTexts { get; init; } = [];

    public CorrectionPreview? Scores { get; init; }

    /// <summary>The state that <see cref="Scores"/> and <see cref="EarlierTexts"/> were computed from.</summary>
    public ScoreVersion? ScoreVersion { get; init; }
}

/// <summary>Counts that grow whenever a candidate starts a test, or a member changes it.</summary>
/// <param name="Attempts">Includes those of colleagues and of deleted candidates.</param>
internal sealed record TestActivity(int Attempts, int AuditEntries)
{
    public static async Task<TestActivity> Load(InterviewDb db, Guid test, CancellationToken cancel)
    {
        var quiz = GradedAttempts.GetQuizSlug(test);
        return new TestActivity(
            await db.Sessions.CountAsync(row => row.Quiz == quiz, cancel),
            await db.AuditEntries.CountAsync(row => row.AssessmentId == test, cancel));
    }

    /// <summary>Blocks sign-ups and starts until the transaction ends, and then counts.</summary>
    public static async Task<TestActivity> LockAndLoad(InterviewDb db, Guid test)
    {
        await db.Assessments.Where(row => row.Id == test)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Version, row => row.Version));
        await InvitationStore.LockUnstarted(db, test);
        return await Load(db, test, CancellationToken.None);
    }
}

using Mono.Cecil;

namespace Interview.Architecture.Tests;

/// <summary>A restore repeats only logged deletions, so code that deletes rows logs them, or says why not.</summary>
public sealed class DeletionLogTests
{
    private static readonly string[] FilesWithoutLog =
    [
        // These move rows, or replace them with newer ones.
        "AccountMerges.cs", "Corrections.cs", "DatabaseMove.cs", "DecisionMessageWriter.cs", "DocumentVersions.cs",
        "GradeStore.cs", "InvitationStore.cs", "LearnerMerge.cs", "MatchSessions.cs", "MemberMerge.cs",
        "PlanMerge.cs", "QuizSessions.cs", "SessionCode.cs",
        "TypedAnswers.cs", "CandidateIdentity.cs", "LiveInterviewControls.cs",

        // These convert the rows of earlier releases.
        "Format8Test.cs", "Step01NumericAnswers.cs", "Step02ShortMockDrafts.cs", "Step12CandidateRooms.cs",
        "Step15EmptyScorecards.cs",

        // These undo an import, which is an edit like any other that a restore takes back.
        "TeamQuestionImports.cs", "SetImports.cs",

        // These update a test or undo that. They replace its corrections and estimates, and move its invitations.
        "AppliedUpdate.cs", "SetUpdateWriter.cs", "TestSplit.cs",

        // These delete rows along with a user, a member, or a candidate.
        "FrozenInterviews.cs", "InvitationStore.Bookkeeping.cs", "LearnerMatches.cs", "LearnerMocks.cs",
        "LearnerTable.cs", "TrialRuns.cs",

        // These delete rows that expire, or that were queued and are done.
        "EmailQueue.cs", "IdempotentInvitations.cs", "MatchUpkeep.cs", "NotificationDigests.cs", "SignIns.cs",
        "PressLog.cs", "SiteStates.cs", "WebhookEvents.cs", "WriteCheck.cs",

        // This cancels queued emails, and a restore drops any that the old database no longer has.
        "CorrectedAddresses.cs",

        // These are part of a restore.
        "CredentialRevocations.cs", "DeletedRows.cs", "RevocationReplay.cs", "TeamRevocations.cs",
        "RestoredDeliveries.cs", "RestoredEmails.cs",
    ];

    [Fact]
    public void Code_that_deletes_rows_logs_the_deletion()
    {
        var files = (
            from method in CompiledCode.ListTypesOf("Interview.Data").SelectMany(CompiledCode.ListMethods)
            from called in method.ListReferences().OfType<MethodReference>()
            group called by Path.GetFileName(method.FindSourceFile()) into calls
            where calls.Any(called => called.Name == "ExecuteDeleteAsync")
            select (Name: calls.Key, HasLog: calls.Any(TakesDeletionKind))).ToList();

        Assert.Contains(files, file => file.HasLog);
        Repository.AssertNone(
            from file in files
            where !file.HasLog && !FilesWithoutLog.Contains(file.Name)
            select $"{file.Name}: call DeletionLog.Add, or list the file in {nameof(DeletionLogTests)}");
    }

    private static bool TakesDeletionKind(MethodReference method) =>
        method.Parameters.Any(parameter => parameter.ParameterType.Name == "DeletionKind");
}

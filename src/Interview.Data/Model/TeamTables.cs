using Interview.Data.Hiring.Reports;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Model;

/// <summary>Configures the hiring team tables. Their rows are deleted with the team.</summary>
/// <remarks>
/// Only memberships reference a user by foreign key, and they're deleted with the account. Other rows store plain user
/// IDs, so the team's records outlive the account, and the leftover IDs identify no one.
/// </remarks>
internal static class TeamTables
{
    public static void Configure(ModelBuilder model)
    {
        ConfigureMembers(model);
        ConfigureSets(model);
        ConfigureAssessments(model);
        ConfigureCandidates(model);
        ConfigureCandidateDetails(model);
        GradingTables.Configure(model);
        ConfigureReports(model);
        ConfigureLiveInterviews(model);
    }

    private static void ConfigureMembers(ModelBuilder model)
    {
        model.Entity<MemberRow>(members =>
        {
            members.HasKey(member => new { member.TeamId, member.UserId });
            members.Property(member => member.Role).HasConversion<string>();
            members.HasOne<TeamRow>().WithMany().HasForeignKey(member => member.TeamId)
                .OnDelete(DeleteBehavior.Cascade);
            members.HasOne<UserRow>().WithMany().HasForeignKey(member => member.UserId)
                .OnDelete(DeleteBehavior.Restrict);
            members.HasIndex(member => member.UserId);
        });
        model.Entity<MemberInvitationRow>(invitations =>
        {
            invitations.Property(invitation => invitation.Role).HasConversion<string>();
            invitations.HasOne<TeamRow>().WithMany().HasForeignKey(invitation => invitation.TeamId)
                .OnDelete(DeleteBehavior.Cascade);
            invitations.HasIndex(invitation => invitation.TeamId);
            invitations.HasIndex(invitation => invitation.KeyHash).IsUnique();
        });
        model.Entity<JoinRuleRow>(rules =>
        {
            rules.Property(rule => rule.Role).HasConversion<string>();
            rules.HasOne<TeamRow>().WithMany().HasForeignKey(rule => rule.TeamId)
                .OnDelete(DeleteBehavior.Cascade);
            rules.HasIndex(rule => new { rule.TeamId, rule.Provider, rule.Domain }).IsUnique();
            rules.HasIndex(rule => new { rule.Provider, rule.Domain });
        });
        model.Entity<AuditEntryRow>(entries =>
        {
            entries.HasKey(entry => new { entry.TeamId, entry.Id });
            entries.Property(entry => entry.Action).HasConversion<string>();
            entries.HasOne<TeamRow>().WithMany().HasForeignKey(entry => entry.TeamId)
                .OnDelete(DeleteBehavior.Cascade);
        });
    }

    private static void ConfigureSets(ModelBuilder model)
    {
        model.Entity<TeamQuestionEventRow>(events =>
        {
            events.HasKey(row => new { row.QuestionId, row.Id });
            events.Property(row => row.Step).HasConversion<string>();
            events.HasOne<TeamRow>().WithMany().HasForeignKey(row => row.TeamId)
                .OnDelete(DeleteBehavior.Cascade);
        });
        model.Entity<QuestionSetRow>(sets =>
        {
            sets.HasOne<TeamRow>().WithMany().HasForeignKey(set => set.TeamId)
                .OnDelete(DeleteBehavior.Cascade);
            sets.HasIndex(set => new { set.TeamId, set.Id });
        });
        model.Entity<SetVersionRow>(versions =>
        {
            versions.HasKey(version => new { version.SetId, version.Number });
            versions.HasOne<QuestionSetRow>().WithMany().HasForeignKey(version => version.SetId)
                .OnDelete(DeleteBehavior.Cascade);
        });
    }

    private static void ConfigureAssessments(ModelBuilder model)
    {
        model.Entity<AssessmentRow>(assessments =>
        {
            var terms = assessments.ComplexProperty(assessment => assessment.Terms);
            terms.Property(value => value.Shows).HasConversion<string>();
            terms.Property(value => value.Help).HasConversion<string>();
            assessments.HasOne<TeamRow>().WithMany().HasForeignKey(assessment => assessment.TeamId)
                .OnDelete(DeleteBehavior.Cascade);
            assessments.HasOne<SetVersionRow>().WithMany()
                .HasForeignKey(assessment => new { assessment.SetId, assessment.Version })
                .OnDelete(DeleteBehavior.Restrict);
            assessments.HasIndex(assessment => new { assessment.TeamId, assessment.Id });
            assessments.HasIndex(assessment => assessment.OpenKeyHash).IsUnique();
        });
        model.Entity<CorrectionRow>(corrections =>
        {
            corrections.HasKey(correction => new { correction.AssessmentId, correction.ContentHash });
            corrections.HasOne<AssessmentRow>().WithMany().HasForeignKey(correction => correction.AssessmentId)
                .OnDelete(DeleteBehavior.Cascade);
            corrections.HasOne<ContentRow>().WithMany().HasForeignKey(correction => correction.CorrectedHash)
                .OnDelete(DeleteBehavior.Restrict);
        });
    }

    private static void ConfigureCandidates(ModelBuilder model)
    {
        model.Entity<CandidateRow>(candidates =>
        {
            candidates.Property(candidate => candidate.Decision).HasConversion<string>();
            candidates.Property(candidate => candidate.EmailState).HasConversion<string>();
            candidates.Property(candidate => candidate.SentDecision).HasConversion<string>();
            candidates.Property(candidate => candidate.DismissedDecision).HasConversion<string>();
            candidates.Property(candidate => candidate.DecisionEmailState).HasConversion<string>();
            candidates.HasOne<AssessmentRow>().WithMany().HasForeignKey(candidate => candidate.AssessmentId)
                .OnDelete(DeleteBehavior.Cascade);
            candidates.HasIndex(candidate => new { candidate.AssessmentId, candidate.Number }).IsUnique();
            candidates.HasIndex(candidate => candidate.KeyHash).IsUnique();
            candidates.HasIndex(candidate => candidate.BrowserId);
            candidates.HasIndex(candidate => candidate.SessionId);
            candidates.HasIndex(candidate => new { candidate.PublishedStatus, candidate.AssessmentId });
            candidates.HasIndex(candidate => new { candidate.AssessmentId, candidate.Name }).HasFilter("name IS NULL");
        });
    }

    private static void ConfigureCandidateDetails(ModelBuilder model)
    {
        model.Entity<EvidenceRow>(evidence =>
        {
            evidence.HasKey(row => new { row.CandidateId, row.Id });
            evidence.Property(row => row.Kind).HasConversion<string>();
            evidence.HasOne<CandidateRow>().WithMany().HasForeignKey(row => row.CandidateId)
                .OnDelete(DeleteBehavior.Cascade);
        });
        model.Entity<ReviewRow>(reviews =>
        {
            reviews.HasKey(review => new { review.CandidateId, review.ReviewerId });
            reviews.HasIndex(review => review.At);
            reviews.HasOne<CandidateRow>().WithMany().HasForeignKey(review => review.CandidateId)
                .OnDelete(DeleteBehavior.Cascade);
        });
        model.Entity<CandidateInterviewRow>(interviews =>
        {
            interviews.HasKey(interview => new { interview.CandidateId, interview.SessionId });
            interviews.HasOne<CandidateRow>().WithMany().HasForeignKey(interview => interview.CandidateId)
                .OnDelete(DeleteBehavior.Cascade);
            interviews.HasOne<MockSessionRow>().WithMany().HasForeignKey(interview => interview.SessionId)
                .OnDelete(DeleteBehavior.Cascade);
            interviews.HasIndex(interview => interview.SessionId).IsUnique();
        });
    }

    private static void ConfigureReports(ModelBuilder model)
    {
        model.Entity<DecisionRow>(decisions =>
        {
            decisions.HasKey(decision => new { decision.CandidateId, decision.Id });
            decisions.Property(decision => decision.Decision).HasConversion<string>();
            decisions.HasOne<CandidateRow>().WithMany().HasForeignKey(decision => decision.CandidateId)
                .OnDelete(DeleteBehavior.Cascade);
        });
        model.Entity<InterviewDecisionRow>(decisions =>
        {
            decisions.HasKey(decision => new { decision.InterviewId, decision.Id });
            decisions.Property(decision => decision.Decision).HasConversion<string>();
            decisions.HasOne<LiveInterviewRow>().WithMany().HasForeignKey(decision => decision.InterviewId)
                .OnDelete(DeleteBehavior.Cascade);
        });
        model.Entity<CandidateLinkRow>(links =>
        {
            links.HasKey(link => link.CandidateId);
            links.HasOne<CandidateRow>().WithMany().HasForeignKey(link => link.CandidateId)
                .OnDelete(DeleteBehavior.Cascade);
            links.HasIndex(link => link.PersonId);
        });
        model.Entity<ReportLinkRow>(links =>
        {
            links.HasOne<AssessmentRow>().WithMany().HasForeignKey(link => link.AssessmentId)
                .OnDelete(DeleteBehavior.Cascade);
            links.HasIndex(link => link.AssessmentId);
            links.HasIndex(link => link.KeyHash).IsUnique();
        });
    }

    private static void ConfigureLiveInterviews(ModelBuilder model)
    {
        model.Entity<LiveInterviewRow>(interviews =>
        {
            interviews.HasOne<CandidateRow>().WithMany().HasForeignKey(interview => interview.CandidateId)
                .OnDelete(DeleteBehavior.Cascade);
            interviews.HasIndex(interview => interview.CandidateId);
            interviews.HasIndex(interview => interview.Key).IsUnique();
            interviews.HasIndex(interview => interview.SetId);
            interviews.Property(interview => interview.Decision).HasConversion<string>().HasDefaultValue(Decision.Open);
            interviews.Property(interview => interview.PlaysRun).HasDefaultValue(false);
            interviews.Property(interview => interview.SentDecision).HasConversion<string>();
            interviews.Property(interview => interview.DismissedDecision).HasConversion<string>();
            interviews.Property(interview => interview.DecisionEmailState).HasConversion<string>();
        });
        model.Entity<ScorecardRow>(scorecards =>
        {
            scorecards.HasKey(scorecard => new { scorecard.InterviewId, scorecard.MemberId });
            scorecards.HasOne<LiveInterviewRow>().WithMany().HasForeignKey(scorecard => scorecard.InterviewId)
                .OnDelete(DeleteBehavior.Cascade);
        });
        model.Entity<PanelMemberRow>(members =>
        {
            members.HasKey(member => new { member.InterviewId, member.MemberId });
            members.HasOne<LiveInterviewRow>().WithMany().HasForeignKey(member => member.InterviewId)
                .OnDelete(DeleteBehavior.Cascade);
            members.HasIndex(member => member.MemberId);
        });
        model.Entity<InterviewBoardRow>(boards =>
        {
            boards.HasKey(board => board.InterviewId);
            boards.HasOne<LiveInterviewRow>().WithMany().HasForeignKey(board => board.InterviewId)
                .OnDelete(DeleteBehavior.Cascade);
        });
    }
}

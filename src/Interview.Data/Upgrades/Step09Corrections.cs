using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Upgrades;

/// <summary>Rewrites the corrections of formats up to 8, so that today's rules give every answer its score.</summary>
/// <remarks>
/// Those corrections reached every wording of a question, so each one now lists them as assumed. Every answer is then
/// scored both ways. A score that differs, or that came from another wording's key, is stored as doubtful, and stands
/// until the team reviews it.
/// </remarks>
internal sealed class Step09Corrections(QuestionSnapshots snapshots, ILogger<Step09Corrections> log) : IUpgradeStep
{
    public async Task Run(InterviewDb db, CancellationToken cancel)
    {
        var tests = await db.Assessments
            .Where(row => row.VersionMap != null || db.Corrections.Any(correction => correction.AssessmentId == row.Id))
            .Select(row => new { row.Id, row.TeamId })
            .ToListAsync(cancel);
        foreach (var test in tests)
        {
            var context = new TeamContext(db, Guid.Empty, test.TeamId, TeamRole.Owner, Now: default);
            await Conversion.Run(db, log, test.Id, () => Convert(context, test.Id, cancel), cancel);
        }
    }

    private async Task Convert(TeamContext context, Guid id, CancellationToken cancel)
    {
        await context.Lock();
        var row = await context.QueryAssessment(id).SingleAsync(cancel);

        // Attempts that are still running have answers, too.
        var sessions = GradedAttempts.QuerySessions(context.Db, id).Select(session => session.Id);
        var test = await Format8Test.Load(context.Db, snapshots, row, sessions, cancel);
        foreach (var question in test.Questions)
        {
            var converted = question.Convert();
            if (converted != question)
            {
                await test.SaveCorrections(context.Db, converted, cancel);
            }
        }
    }
}

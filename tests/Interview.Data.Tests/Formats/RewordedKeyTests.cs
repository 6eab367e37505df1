using Interview.Data.Hiring;
using Interview.Data.Hiring.Reports;
using Interview.Data.Tests.Shortcuts;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Formats;

/// <summary>
/// In format 8's database, Di answered correctly. One update turned the question around, and a second changed its key,
/// which cost Di the point. That can't be told from a fixed typo and a fixed key.
/// </summary>
public sealed class RewordedKeyTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory, InlineData(false, 1), InlineData(true, 0)]
    public async Task A_score_from_another_wording_stays_and_is_flagged_until_the_team_reviews_it(
        bool confirms, double reviewedScore)
    {
        await using var database = await Upgrade.OnSqlite(new("8"));
        await using var db = database.Context();
        var candidate = await db.Candidates.SingleAsync(row => row.Name == "Di", Cancel);
        var owner = await db.Members.SingleAsync(row => row.Role == TeamRole.Owner, Cancel);
        var (user, team, test) = (owner.UserId, owner.TeamId, candidate.AssessmentId);
        var report = await FindReport();
        Assert.Equal((0, 1), (await FindScore(), report.Misscored));

        var review = new CorrectionRequest(report.ContentHash, report.Correction!.Text.ContentHash);
        var text = Assert.Single((await database.Corrections.Preview(user, team, test, review, Cancel))!.EarlierTexts);
        review = review with { Choices = [text.Choice with { ConfirmedBasis = confirms ? text.Basis : null }] };
        var outcome = await database.Corrections.Apply(user, team, test, review, "Reviewed", Cancel);

        outcome.Succeeded();
        Assert.Equal((reviewedScore, 0), (await FindScore(), (await FindReport()).Misscored));

        async Task<ItemReport> FindReport() =>
            (await database.TeamReports.GetStatistics(user, team, test, Cancel))!.Items[0];

        async Task<double?> FindScore() =>
            (await database.TeamReports.GetReport(user, team, candidate.Id, Cancel))!.Items[0].Score;
    }
}

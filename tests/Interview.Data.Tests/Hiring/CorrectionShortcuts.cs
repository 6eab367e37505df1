using Interview.Data.Hiring.Reports;
using Interview.Data.Tests.Databases;

namespace Interview.Data.Tests.Hiring;

internal static class CorrectionShortcuts
{
    /// <summary>Previews a correction, and confirms it for every earlier wording.</summary>
    public static async Task<CorrectionRequest> Confirms(this TestTeam team, Guid test, CorrectionRequest request)
    {
        var preview = await team.Database.Corrections.Preview(team.Curator, team.Id, test, request, Learner.Cancel);
        var choices = preview!.EarlierTexts.Select(text => text.Choice with { ConfirmedBasis = text.Basis });
        return request with { Choices = [.. choices] };
    }
}

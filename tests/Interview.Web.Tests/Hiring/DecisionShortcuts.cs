using Interview.Data.Hiring.People.Table;
using Interview.Data.Hiring.Reports;
using Interview.Web.Hiring.Deciding;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

/// <summary>Saves decisions as the decision dialog does.</summary>
internal static class DecisionShortcuts
{
    /// <summary>Returns the dialog's error message, or null.</summary>
    /// <param name="round">A test's candidate, or an interview.</param>
    /// <param name="shown">The results that the member saw, or null for the current ones.</param>
    public static async Task<string?> Decide(
        this App app, Guid user, Guid team, Guid round, Decision decision, string reason, string? shown = null)
    {
        var stages = await app.Services.GetRequiredService<CandidateLists>().FindStages(user, team, [round]);
        var request = new DecisionRequest(team, user, [round], decision, IsNew: true);
        return await app.Services.GetRequiredService<DecisionSaver>()
            .Save(request, reason, shown ?? ShownResults.Serialize(stages!));
    }
}

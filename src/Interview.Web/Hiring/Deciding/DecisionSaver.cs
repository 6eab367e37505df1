using Interview.Data.Hiring;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.People.Table;
using Interview.Data.Hiring.Reports;

namespace Interview.Web.Hiring.Deciding;

/// <summary>Saves a decision, unless the results that it's based on have changed.</summary>
internal sealed class DecisionSaver(CandidateLists lists, CandidateDecisions tests, InterviewDecisions interviews)
{
    /// <summary>Returns an error message, or null.</summary>
    /// <param name="shown">What the member saw, from <see cref="ShownResults.Serialize"/>.</param>
    public async Task<string?> Save(DecisionRequest request, string reason, string shown)
    {
        var (team, user, ids, decision, _) = request;
        var stages = await lists.FindStages(user, team, ids) ?? [];
        if (ShownResults.FindChange(shown, stages, decision) is { } conflict)
        {
            return conflict;
        }

        // A single stage can be decided before it's finished, because a candidate may not show up.
        var interviewIds = stages.OfType<InterviewStage>().Select(interview => interview.Id).ToList();
        Result<Done> result;
        if (ids.Count != 1)
        {
            result = await tests.DecideStages(
                user, team, [.. ids.Except(interviewIds)], interviewIds, decision, reason);
        }
        else if (interviewIds.Count == 0)
        {
            result = await tests.Decide(user, team, ids[0], decision, reason);
        }
        else
        {
            result = await interviews.Decide(user, team, ids, decision, reason);
        }

        return Describe(result.Refusal);
    }

    /// <summary>Words a refusal for a selection of candidates, where one of them can be the cause.</summary>
    private static string? Describe(Refusal? refusal) => refusal switch
    {
        Refusal.NotFound => "Nothing was saved: one of these candidates is no longer available.",
        TeamRefusal.DataDeleted => "Nothing was saved: one of these candidates withdrew by deleting their data.",
        TeamRefusal.NotStarted => "Nothing was saved: one of these candidates hasn't started yet.",
        TeamRefusal.StillRunning => "Nothing was saved: one of these attempts is still running.",
        _ => refusal?.Message,
    };
}

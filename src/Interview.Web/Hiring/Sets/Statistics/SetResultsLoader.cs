using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Leaks;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Reports;

namespace Interview.Web.Hiring.Sets.Statistics;

/// <summary>Loads the question statistics for a set's page.</summary>
internal sealed class SetResultsLoader(Assessments assessments, AssessmentReports reports, Exposures exposures)
{
    /// <summary>Loads the given test's results, or else those of the newest test that someone has started.</summary>
    public async Task<SetResults> Load(Guid user, Team team, Guid set, Guid? test)
    {
        ImmutableArray<Assessment> tests = [.. await assessments.ListForSet(user, team.Id, set) ?? []];
        var selected = tests.FirstOrDefault(other => other.Id == test)
            ?? tests.FirstOrDefault(other => other.Started > 0)
            ?? tests.FirstOrDefault();
        if (selected is null)
        {
            return new SetResults();
        }

        return new SetResults
        {
            Tests = tests,
            Test = selected,
            Reports = (await reports.GetStatistics(user, team.Id, selected.Id))?.Items ?? [],
            Exposures = await exposures.GetForAssessment(user, team.Id, selected.Id)
                ?? ImmutableDictionary<string, Exposure>.Empty,
        };
    }
}

using Interview.Data.Teams.Reports;
using Interview.Mocks.Reports;

namespace Interview.Web.Hiring.Reports;

/// <summary>An interview in a candidate's report.</summary>
/// <param name="Held">The interview, with its interviewer and their notes.</param>
/// <param name="Report">The report, or null if the mock interview is no longer in the bank.</param>
public sealed record ReportedMock(CandidateMock Held, MockReport? Report)
{
    /// <summary>The title of the interview's task.</summary>
    public string Title => Report?.Mock.Title ?? Held.Session.Mock;
}

using Interview.Data.Teams.Reports;
using Interview.Web.Features.Mocks.Report;

namespace Interview.Web.Features.Teams.Reports;

/// <summary>An interview in a candidate's report.</summary>
/// <param name="Held">Who held it, and what they wrote about it.</param>
/// <param name="Report">How it went; null where the bank has the interview no more.</param>
public sealed record ReportedInterview(CandidateInterview Held, InterviewReport? Report)
{
    /// <summary>What was to be designed or explained.</summary>
    public string Title => Report?.Mock.Title ?? Held.Session.Mock;
}

namespace Interview.Web.Interviews.Verdicts;

/// <summary>To whom a report is shown.</summary>
/// <param name="IsOwn">Whether the reader is the candidate.</param>
internal sealed record MockReportContext(bool IsOwn);

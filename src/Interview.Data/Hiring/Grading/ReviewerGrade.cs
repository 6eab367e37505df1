using Interview.Data.Hiring.Reports;

namespace Interview.Data.Hiring.Grading;

/// <summary>An answer's grade and the member who gave it.</summary>
internal sealed record ReviewerGrade(Guid Reviewer, RubricGrade Grade);

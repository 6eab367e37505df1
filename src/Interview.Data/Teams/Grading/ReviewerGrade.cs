using Interview.Data.Teams.Reports;

namespace Interview.Data.Teams.Grading;

/// <summary>An answer's grade and the member who gave it.</summary>
internal sealed record ReviewerGrade(Guid Reviewer, RubricGrade Grade);

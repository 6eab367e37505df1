namespace Interview.Data.Hiring.Sets.Updating;

/// <summary>A question's text after a comparable update.</summary>
/// <param name="OriginalHash">The hash of the question's text in the test's original version.</param>
internal sealed record UpdatedText(string Question, string Hash, string OriginalHash);

using Interview.Questions;

namespace Interview.Data.Hiring.Leaks;

/// <summary>A model answer or solution that an answer closely resembles. It never affects a score.</summary>
/// <param name="Question">The question that it belongs to.</param>
/// <param name="Overlap">The overlap, from 0 to 1, as a fraction of the solution or of the shorter text.</param>
public sealed record ModelAnswerMatch(Question Question, double Overlap);

namespace Interview.Questions.Rendering;

/// <summary>An error in a Markdown fragment.</summary>
/// <param name="Line">The line within the piece, from 1.</param>
/// <param name="Problem">What is wrong, as a sentence.</param>
/// <param name="Advice">What to do about it, as a sentence.</param>
public sealed record TextFault(int Line, string Problem, string Advice);

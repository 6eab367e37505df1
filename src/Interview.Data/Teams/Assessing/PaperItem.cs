using Interview.Data.Sessions;
using Interview.Data.Teams.Reports;
using Interview.Questions;
using Interview.Questions.Kinds.Open;

namespace Interview.Data.Teams.Assessing;

/// <summary>A question that a candidate was asked, with the answer.</summary>
/// <param name="Place">Its place in the attempt, from 0.</param>
/// <param name="Section">The title of its section.</param>
/// <param name="Question">The question by which the answer is marked.</param>
/// <param name="ContentHash">The text that the candidate was asked; a corrected question has another.</param>
/// <param name="Points">What it's worth.</param>
/// <param name="Response">The canonical response; null where there is none (any more).</param>
/// <param name="Score">From 0 to 1; null where a reviewer has to mark it first.</param>
/// <param name="Took">How long the candidate looked at it.</param>
public sealed record PaperItem(
    int Place,
    string Section,
    Question Question,
    string ContentHash,
    double Points,
    string? Response,
    double? Score,
    TimeSpan Took)
{
    /// <summary>What the score follows from, where no reviewer gives it.</summary>
    internal Scoring Scoring { get; init; } = new(new Scored(Question, Response, Score ?? 0), Reread: null, []);

    /// <summary>What the candidate typed, and isn't the answer; null where there is no such text.</summary>
    public UncountedText? Uncounted { get; init; }

    /// <summary>Whether reviewers mark it. They decide what a text that arrived late is worth.</summary>
    public bool TakesMarks => Question is OpenQuestion && (Response is not null || Uncounted is not null);
}

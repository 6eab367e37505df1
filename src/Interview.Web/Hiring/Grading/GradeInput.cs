using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.Reports;
using Interview.Web.Shared;

namespace Interview.Web.Hiring.Grading;

/// <summary>A grade as posted by <see cref="GradingForm"/>.</summary>
public sealed class GradeInput
{
    private const int InvalidPoint = -1;

    public string? Attempt { get; init; }

    /// <summary>The index of the answer in its attempt.</summary>
    public string? Place { get; init; }

    public IReadOnlyList<string>? Found { get; init; }

    public string? Comment { get; init; }

    internal bool IsFor(BlindAnswer answer) => Attempt == $"{answer.Attempt}" && Place == $"{answer.Item.Index}";

    internal RubricGrade ToGrade(BlindAnswer answer)
    {
        var found = (Found ?? []).Select(point => FormText.ParseInt(point) ?? InvalidPoint);
        var comment = FormText.NormalizeLines(Comment);
        return new RubricGrade(answer.Item.Index, [.. found]) { Comment = comment.Length > 0 ? comment : null };
    }
}

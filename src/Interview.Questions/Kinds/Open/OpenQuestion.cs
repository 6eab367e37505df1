using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Net;
using Interview.Questions.Reading;

namespace Interview.Questions.Kinds.Open;

/// <summary>
/// A self-graded free-text question. The score is the fraction of rubric points that the learner checks.
/// </summary>
/// <remarks>
/// The canonical response is a line of checked rubric indexes (zero-based, ascending, comma-separated), followed by the
/// text. The first line is empty if no point is checked.
/// </remarks>
public sealed record OpenQuestion : Question
{
    /// <summary>The maximum answer length, in characters.</summary>
    public const int MaxLength = 10_000;

    // This is enough for the indexes of eight rubric points and the commas between them.
    private const int MaxFirstLineLength = 40;

    [SetsRequiredMembers]
    internal OpenQuestion(QuestionHead head, RichText modelAnswer, ImmutableArray<RubricPoint> rubric)
        : base(head)
    {
        ModelAnswer = modelAnswer;
        Rubric = rubric;
    }

    /// <inheritdoc/>
    public override string Kind => OpenKind.KindName;

    /// <summary>A strong answer, which may be empty outside the bank. Show it only after answering.</summary>
    public RichText ModelAnswer { get; }

    /// <summary>The grading criteria. Show them only after the learner has answered.</summary>
    public ImmutableArray<RubricPoint> Rubric { get; }

    /// <inheritdoc/>
    public override int MaxTries => 1;

    /// <inheritdoc/>
    public override RichText RightAnswer => ModelAnswer;

    /// <summary>Whether its author wrote the rubric. If not, it has one generic point.</summary>
    public bool HasRubric { get; init; }

    /// <summary>Combines the checked rubric points and the answer text into a submission.</summary>
    /// <param name="found">The comma-separated indexes of the checked points. May be empty.</param>
    /// <param name="text">The text.</param>
    public static string Submission(string found, string text) => $"{found}\n{text}";

    /// <inheritdoc/>
    public override ResponseReading Read(string submitted)
    {
        var firstLineEnd = submitted.IndexOf('\n', StringComparison.Ordinal);
        var isTooLong = submitted.Length > MaxFirstLineLength + (2 * MaxLength);
        if (isTooLong || firstLineEnd is < 0 or > MaxFirstLineLength)
        {
            return Problem();
        }

        var firstLine = submitted[..firstLineEnd];
        var found = firstLine.Split(',', StringSplitOptions.RemoveEmptyEntries).Select(ParseIndex).ToList();
        if (found.Exists(index => index is null || index >= Rubric.Length))
        {
            return Problem();
        }

        var typed = submitted[(firstLineEnd + 1)..].ReplaceLineEndings("\n");
        var text = string.Concat(typed.Where(IsText)).Trim();
        if (text.Length is 0 or > MaxLength)
        {
            return Problem();
        }

        var indexes = string.Join(',', found.Distinct().Order());
        return new ResponseReading(Submission(indexes, text), Problem: null);
    }

    /// <inheritdoc/>
    public override Grade GradeAnswer(string response) =>
        new((double)ParseParts(response).Found.Length / Rubric.Length, []);

    /// <inheritdoc/>
    public override RichText Describe(string response)
    {
        var text = ParseParts(response).Text;
        var paragraphs = text.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        return new RichText(string.Concat(paragraphs.Select(words => $"<p>{WebUtility.HtmlEncode(words)}</p>")), text);
    }

    /// <summary>Returns the indexes of the rubric points checked in a response.</summary>
    /// <param name="response">A canonical response, as <see cref="Read"/> gave it.</param>
    /// <exception cref="ArgumentException">The response is not canonical.</exception>
    public ImmutableArray<int> Found(string response) => ParseParts(response).Found;

    /// <inheritdoc/>
    public bool Equals(OpenQuestion? other) => base.Equals(other);

    /// <inheritdoc/>
    public override int GetHashCode() => base.GetHashCode();

    private static ResponseReading Problem() => new(
        Response: null,
        string.Create(CultureInfo.InvariantCulture, $"Write your answer, with at most {MaxLength:N0} characters."));

    private static bool IsText(char letter) => letter is '\n' || !char.IsControl(letter);

    private static int? ParseIndex(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var index) ? index : null;

    private (ImmutableArray<int> Found, string Text) ParseParts(string response)
    {
        RequireCanonical(response);
        var lines = response.Split('\n', 2);
        var found = lines[0].Split(',', StringSplitOptions.RemoveEmptyEntries);
        return ([.. found.Select(index => ParseIndex(index)!.Value)], lines[1]);
    }
}

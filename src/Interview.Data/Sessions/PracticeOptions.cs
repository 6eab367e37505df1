using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using Interview.Practice.Choosing;

namespace Interview.Data.Sessions;

/// <summary>The options for a practice session.</summary>
/// <param name="Wish">The session's priority when selecting questions.</param>
/// <param name="Length">The number of questions, from 1 to <see cref="MaxQuestions"/>.</param>
/// <param name="Subjects">The slugs of the subjects to ask about; empty for all.</param>
/// <param name="Kinds">The names of the kinds to ask; empty for all.</param>
public sealed record PracticeOptions(
    Wish Wish,
    int Length,
    [property: JsonPropertyName("Modules")] ImmutableArray<string> Subjects,
    ImmutableArray<string> Kinds)
{
    /// <summary>The maximum number of questions in a session.</summary>
    public const int MaxQuestions = 100;

    /// <summary>The number of questions.</summary>
    public int Length { get; private init; } = ValidateLength(Length);

    /// <summary>The ids of the questions to ask; empty to choose them one by one.</summary>
    public ImmutableArray<string> Questions { get; init; } = [];

    /// <summary>Whether missed questions aren't asked again, because a later session retries them.</summary>
    public bool SkipsRetries { get; init; }

    /// <summary>The session's title.</summary>
    public string Title { get; init; } = "Practice";

    /// <summary>The local URL of the list that the questions were chosen from, or null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ReturnUrl { get; init; }

    /// <summary>Shortens the session to the number of questions available.</summary>
    public PracticeOptions LimitTo(int available) => this with { Length = Math.Clamp(available, 1, Length) };

    /// <summary>Counts the questions that a running session will have, not including retries.</summary>
    /// <param name="asked">How many were asked so far.</param>
    /// <param name="distinct">
    /// The number of distinct questions asked. Earlier releases counted a repeat as a new question.
    /// </param>
    internal int CountQuestions(int asked, int distinct) =>
        Questions.IsEmpty ? Length : Math.Min(MaxQuestions, Questions.Length + asked - distinct);

    internal static PracticeOptions FromJson(string json) => JsonSerializer.Deserialize<PracticeOptions>(json)!;

    internal string ToJson() => JsonSerializer.Serialize(this);

    private static int ValidateLength(int length, [CallerArgumentExpression(nameof(length))] string? paramName = null)
    {
        if (length is < 1 or > MaxQuestions)
        {
            throw new ArgumentOutOfRangeException(paramName, length, "A session must have from 1 to 100 questions.");
        }

        return length;
    }
}

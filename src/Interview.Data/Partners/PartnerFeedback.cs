using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Interview.Data.Partners;

/// <summary>An interviewer's feedback to their partner after a session.</summary>
/// <param name="Hire">The hiring recommendation at the candidate's level.</param>
/// <param name="Strengths">Two things that the candidate did well.</param>
/// <param name="Change">The one thing to change.</param>
/// <param name="Subject">The suggested next step: a topic to read or a stage to repeat.</param>
/// <param name="Words">A free-text comment; may be empty.</param>
public sealed record PartnerFeedback(
    HireCall Hire, ImmutableArray<string> Strengths, string Change, string Subject, string Words)
{
    /// <summary>The maximum length of the free-text comment.</summary>
    public const int MaxCommentLength = 280;

    private static readonly JsonSerializerOptions Json = new() { Converters = { new JsonStringEnumConverter() } };

    /// <summary>The interviewer's name at the time.</summary>
    public string From { get; init; } = "";

    internal MatchRefusal? FindRefusal()
    {
        if (!Enum.IsDefined(Hire) || Change.Length == 0)
        {
            return new MatchRefusal.FeedbackIncomplete();
        }

        if (Strengths is not [var first, var second] || first == second)
        {
            return new MatchRefusal.NeedsTwoStrengths();
        }

        return Words.Length > MaxCommentLength ? new MatchRefusal.CommentTooLong(MaxCommentLength) : null;
    }

    internal static PartnerFeedback FromJson(string json) => JsonSerializer.Deserialize<PartnerFeedback>(json, Json)!;

    internal string ToJson() => JsonSerializer.Serialize(this, Json);
}

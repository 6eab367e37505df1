using Interview.Questions;

namespace Interview.Data.Sessions;

/// <summary>
/// A placeholder for a question snapshot that the current parser can no longer read. The rest of the session stays
/// usable, and the text, which contains the correct answer, stays hidden.
/// </summary>
internal sealed record UnreadableQuestion : Question
{
    private static readonly RichText UnavailableMessage =
        ToRichText("This question is from an earlier version and cannot be shown.");

    /// <inheritdoc/>
    public override string Kind => "lost";

    /// <inheritdoc/>
    public override RichText RightAnswer => UnavailableMessage;

    /// <summary>Creates a placeholder for an unreadable question.</summary>
    public static UnreadableQuestion Of(string id, string contentHash) => new()
    {
        Id = id,
        Title = id,
        Topic = id,
        Level = 1,
        Tags = [],
        Sources = [],
        Scenario = null,
        Check = null,
        Prompt = UnavailableMessage,
        Explanation = UnavailableMessage,
        CommonAnswer = null,
        Source = "",
        ContentHash = contentHash,
    };

    /// <inheritdoc/>
    public override ResponseReading Read(string submitted) =>
        new(null, "This question can no longer be answered; continue to the next one.");

    /// <inheritdoc/>
    /// <remarks>No feedback is available. The answer keeps the score that was saved with it.</remarks>
    public override Grade GradeAnswer(string response) => new(0, []);

    /// <inheritdoc/>
    public override RichText Describe(string response) => UnavailableMessage;

    private static RichText ToRichText(string sentence) => new($"<p>{sentence}</p>", sentence);
}

namespace Interview.Data.Sessions;

/// <summary>An answer that was saved in a session.</summary>
/// <param name="Answer">The answer, with its score.</param>
/// <param name="IsSettled">Whether the item accepts no more tries, so the correct answer can be revealed.</param>
public sealed record RecordedAnswer(GivenAnswer Answer, bool IsSettled);

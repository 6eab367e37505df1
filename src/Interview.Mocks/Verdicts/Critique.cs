namespace Interview.Mocks.Verdicts;

/// <summary>An AI's opinion of a session. Nothing in it is verified, and it changes no result.</summary>
/// <param name="Text">The whole reply, in Markdown.</param>
public sealed record Critique(string Text = "")
{
    /// <summary>Room for a long chat.</summary>
    public const int MaxLength = 100_000;
}

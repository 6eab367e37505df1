using System.Text;
using System.Text.RegularExpressions;

namespace Interview.Mocks.Ai;

/// <summary>A prompt that asks for a JSON reply.</summary>
/// <param name="SystemMessage">The instructions, and the facts to rely on.</param>
/// <param name="UserMessage">What the candidate wrote, as data.</param>
/// <param name="MaxTokens">The limit for the reply, including any reasoning.</param>
public sealed partial record ChatRequest(string SystemMessage, string UserMessage, int MaxTokens)
{
    /// <summary>The limit of every prompt, in bytes of UTF-8. That's about 4,000 tokens of English.</summary>
    public const int MaxBytes = 16_000;

    /// <summary>Room for the line that <see cref="ModelClient"/> can add to bypass a server's cache.</summary>
    private const int ReservedBytes = 50;

    /// <summary>Whether the prompt is over the limit, so that no model gets it.</summary>
    public bool IsTooLong => BytesLeft < 0;

    /// <summary>How many more bytes the prompt has room for.</summary>
    internal int BytesLeft =>
        MaxBytes - ReservedBytes - Encoding.UTF8.GetByteCount(SystemMessage) - Encoding.UTF8.GetByteCount(UserMessage);

    /// <summary>A lower bound on the prompt's tokens. Its length isn't one: a row of dashes can be one token.</summary>
    internal int CountWords() => WordRegex().Count(SystemMessage) + WordRegex().Count(UserMessage);

    [GeneratedRegex(@"[\w']+", RegexOptions.None, 1000)]
    private static partial Regex WordRegex();
}

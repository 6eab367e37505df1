using System.Text.RegularExpressions;

namespace Interview.Mocks.Ai;

/// <summary>A prompt that asks for a JSON reply.</summary>
/// <param name="SystemMessage">The instructions, and the facts to rely on.</param>
/// <param name="UserMessage">What the candidate wrote, as data.</param>
/// <param name="MaxTokens">The limit for the reply, including any reasoning.</param>
public sealed partial record ChatRequest(string SystemMessage, string UserMessage, int MaxTokens)
{
    /// <summary>A lower bound on the prompt's tokens. Its length isn't one: a row of dashes can be one token.</summary>
    internal int CountWords() => WordRegex().Count(SystemMessage) + WordRegex().Count(UserMessage);

    [GeneratedRegex(@"[\w']+", RegexOptions.None, 1000)]
    private static partial Regex WordRegex();
}

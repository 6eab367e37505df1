using System.Text.RegularExpressions;

namespace Interview.Architecture.Tests;

public partial class EventParsingTests
{
    /// <summary>Lower this when you convert a narrator to <c>RunEvent.Data</c>. Never raise it.</summary>
    private const int RemainingUses = 82;

    [Fact]
    public void No_new_code_parses_the_text_of_trace_events() => Assert.Equal(
        RemainingUses,
        Repository.Files("src/Interview.Playback", "*.cs").Sum(file => Parsing().Count(File.ReadAllText(file))));

    [GeneratedRegex(
        @"\.Mentions\(|\.Numbers\b|\.Text\.(?:Split|Contains|StartsWith|EndsWith)\(", default, Timeout.Infinite)]
    private static partial Regex Parsing();
}

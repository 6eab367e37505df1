using System.Text.RegularExpressions;

namespace Interview.Architecture.Tests;

/// <summary>Covers inserts, tracked changes, and SQL. Data's <c>InvitationStoreTests</c> covers updates.</summary>
public partial class InvitationWriterTests
{
    [Fact]
    public void Only_the_invitation_store_writes_candidates() => Repository.AssertNone(
        from file in Repository.Files("src/Interview.Data", "*.cs")
        where !Path.GetFileName(file).StartsWith("InvitationStore.", StringComparison.Ordinal)
        where Write().IsMatch(File.ReadAllText(file))
        select $"{Repository.Relative(file)}: use InvitationStore");

    [GeneratedRegex(
        @"[dD]b\.Candidates\s*\.(?:Add|Attach|Update|Remove)|(?:UPDATE|INTO) candidates", default, Timeout.Infinite)]
    private static partial Regex Write();
}

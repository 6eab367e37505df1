namespace Interview.Architecture.Tests;

/// <summary>Reserved questions are for hiring tests, so the code behind a learner's pages can't read them.</summary>
public class ReservedQuestionTests
{
    private static readonly string[] Members = ["get_ReservedQuestions", "ListReserved", "FindForTeam"];

    private static readonly string[] AllowedReaders =
    [
        "Interview.Questions.", "Interview.Data.Hiring.", "Interview.Web.Hiring.", "Interview.Web.Shared.Content.",
        "Interview.Cli.LintCommand", "Interview.Cli.CheckCommand",
    ];

    [Fact]
    public void Only_hiring_code_and_content_checks_read_reserved_questions()
    {
        var readers = (
            from type in CompiledCode.Types
            from member in type.ListMethods().SelectMany(CompiledCode.ListReferences)
            where Members.Contains(member.Name)
            select (Type: type.FullName, Member: member.Name)).ToList();

        Assert.All(Members, member => Assert.Contains(readers, reader => reader.Member == member));
        Repository.AssertNone(readers.Select(reader => reader.Type)
            .Where(type => !AllowedReaders.Any(allowed => type.StartsWith(allowed, StringComparison.Ordinal))));
    }
}

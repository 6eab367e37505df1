using Interview.Questions.Checking;
using Interview.Questions.Tests;

namespace Interview.Web.UnitTests.Hiring;

public sealed class ReservedContentTests
{
    [Theory]
    [InlineData("reserved/pool/sample", "verdict: broken", "verdict: stuck")]
    [InlineData("reserved/pool/sample", "kind: code", "kind: riddle")]
    [InlineData("reserved/no-pool", "kind: code", "kind: code")]
    public void Lint_names_the_file_of_a_faulty_reserved_question(string id, string text, string replacement)
    {
        var source = CodeSamples.Exercise.Replace(CodeSamples.Id, id, StringComparison.Ordinal);
        using var folder = new ContentFolder();
        var bank = folder.Write($"{id}.md", source.Replace(text, replacement, StringComparison.Ordinal)).Load();

        Assert.Equal([$"{id}.md"], AnswerProof.Lint(bank).Select(fault => fault.File).Distinct(StringComparer.Ordinal));
        Assert.Empty(bank.Questions);
    }
}

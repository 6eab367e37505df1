using Interview.Judge.Mutation;
using Interview.Questions.Kinds.Code;

namespace Interview.Judge.Tests;

public sealed class MutationTests
{
    [Theory]
    [InlineData("n += 1", "n -= 1|n += 2|pass")]
    [InlineData("if not a < b:\n    pass", "if a < b:|if not a <= b:|if True:|if False:")]
    [InlineData("with lock:\n    pass", "if True:")]
    [InlineData("def f(n=1):\n    'a < b'  # and 1", "")]
    public void Code_is_mutated_but_strings_comments_and_signatures_are_not(string code, string expected) =>
        Assert.Equal(expected, string.Join('|', MutantGenerator.Generate(code).Select(mutant => mutant.After)));

    [Theory]
    [Trait("Category", "Slow")]
    [MemberData(nameof(StyleTests.Names), MemberType = typeof(StyleTests))]
    public void No_mutant_of_a_model_solution_holds_unless_it_is_listed_as_equivalent(string name)
    {
        var report = MutationReport.Create(Bank.Exercises[name], TestContext.Current.CancellationToken);

        Assert.Empty(report.Survivors);
        Assert.Empty(report.StaleEntries);
        Assert.NotEqual(0, report.Killed);
    }
}

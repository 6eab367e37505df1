using Interview.Questions.Checking;

namespace Interview.Questions.Tests;

public sealed class WordingTests : IDisposable
{
    private readonly ContentFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Trait("Category", "Slow")]
    [Trait("Category", "CI")]
    public void This_bank_needs_no_advice() => Assert.Empty(Wording.Advice(OwnBank.Content));

    [Theory]
    [InlineData("Use this in place of that.", "\"in place of\"")]
    [InlineData("Whoever has the lock writes.", "\"Whoever\"")]
    [InlineData("It works in 99.9 % of cases.", "\"9 %\"")]
    [InlineData("A day has 86 400 seconds.", "\"86 400\"")]
    [InlineData("Its behaviour is odd.", "\"behaviour\"")]
    [InlineData("The first row was left out.", "\"was left out\"")]
    [InlineData("Three candidates are above the line.", "\"above the line\"")]
    [InlineData("We try every order of the steps.", "\"every order of the steps\"")]
    public void A_translated_phrase_is_named_with_its_line(string text, string found)
    {
        _folder.Write("docs/one.md", $"---\ntitle: One\n---\n\n{text}\n");

        var advice = Assert.Single(Wording.Advice(_folder.Path));

        Assert.Equal(("docs/one.md", 5), (advice.File, advice.Line));
        Assert.StartsWith(found, advice.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void Only_the_values_of_a_scenarios_terms_are_checked()
    {
        _folder.Write("scenarios/one.md", "terms:\n  for ever: forever\n  always: for ever\nwords:\n  for ever: x\n");

        Assert.Equal([3, 5], Wording.Advice(_folder.Path).Select(advice => advice.Line));
    }

    [Theory]
    [InlineData("The invariant is `nobody-waits`.")]
    [InlineData("tolerance: 0.5 %")]
    [InlineData("See [Behaviour in Practice](https://example.org/behaviour).")]
    [InlineData("```\nwhoever = 1\n```")]
    public void Code_values_and_titles_stay_as_they_are(string text)
    {
        _folder.Write("docs/one.md", $"---\ntitle: One\n---\n\n{text}\n");

        Assert.Empty(Wording.Advice(_folder.Path));
    }
}

using Interview.Questions.Tests;
using Interview.Web.Site.Curating;
using Microsoft.AspNetCore.WebUtilities;

namespace Interview.Web.UnitTests.Site.Curating;

public sealed class CoverageQueryTests
{
    [Fact]
    public void An_address_says_what_was_chosen() =>
        Assert.Equal(
            new CoverageQuery { Kind = "order", Level = 3, File = "a/b.md", View = CoverageView.Unasked, Page = 2 },
            Read("kind=order&level=3&file=a%2Fb.md&show=unasked&page=2"));

    [Theory]
    [InlineData("")]
    [InlineData("level=9&show=everything&page=0")]
    [InlineData("show=Gaps&level=x")]
    public void What_means_nothing_is_dropped(string query) => Assert.Equal(new CoverageQuery(), Read(query));

    [Theory]
    [InlineData(null, null, true)]
    [InlineData("numeric", null, true)]
    [InlineData("order", null, false)]
    [InlineData("numeric", 5, false)]
    public void A_question_counts_if_it_is_of_the_chosen_kind_and_level(string? kind, int? level, bool counts) =>
        Assert.Equal(
            counts,
            new CoverageQuery { Kind = kind, Level = level }.Matches(Samples.Read(Samples.Numeric)));

    private static CoverageQuery Read(string query) =>
        CoverageQuery.Parse(name => QueryHelpers.ParseQuery(query).GetValueOrDefault(name));
}

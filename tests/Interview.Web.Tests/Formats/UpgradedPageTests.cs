using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Formats;

[Trait("Category", "Slow"), Trait("Category", "CI")]
public sealed class UpgradedPageTests
{
    [Theory, MemberData(nameof(ReleasedDatabase.Formats), MemberType = typeof(ReleasedDatabase))]
    public async Task Each_user_sees_the_same_grades_and_words(string format)
    {
        var released = new ReleasedDatabase(format);
        await using var app = new UpgradedApp(released);

        await ShownValues.Check(released, app);
    }

    [Fact]
    public async Task A_take_of_format_9_keeps_its_result_and_opens_with_its_words()
    {
        await using var app = new UpgradedApp(new ReleasedDatabase("9"));
        var browser = await app.CreateBrowser(Guid.Parse("01a2fc31-dfbf-7ec4-891e-30a1470291f4"));

        var row = (await browser.Page("/progress")).QuerySelector("a.score-row[data-kind=Explain]")!;
        var take = await browser.Page(row.GetAttribute("href")!);

        Assert.Equal("It broke", row.Read(".figure"));
        Assert.Equal("Write to two, and read from two.", take.Read(".own-words .typed"));
        Assert.StartsWith("Ana saw \"saved\" with her change on 2", take.Read(".situation"), StringComparison.Ordinal);
    }
}

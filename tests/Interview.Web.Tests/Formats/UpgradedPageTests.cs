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
}

using Interview.Data.Tests.Databases;

namespace Interview.Web.Tests.Formats;

[Trait("Category", "CI")]
public sealed class UpgradedPageTestsOnPostgreSql(OwnServer server)
{
    [Theory, MemberData(nameof(ReleasedDatabase.Formats), MemberType = typeof(ReleasedDatabase))]
    public async Task Each_user_sees_the_same_grades_and_words(string format)
    {
        var released = new ReleasedDatabase(format);
        await using var app = await UpgradedApp.OnPostgreSql(released, server);

        await ShownValues.Check(released, app);
    }
}

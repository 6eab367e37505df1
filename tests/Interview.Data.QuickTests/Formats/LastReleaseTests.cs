using System.Globalization;
using Interview.Data.Tests.Formats;

namespace Interview.Data.QuickTests.Formats;

/// <summary>The quick check of the promise that stored data opens. Data.Tests checks every release.</summary>
public sealed class LastReleaseTests
{
    [Fact]
    public async Task Its_database_opens_with_every_stored_value()
    {
        var format = new DataFormat(
            DataFormat.Names.Select(row => row.Data).MaxBy(name => int.Parse(name, CultureInfo.InvariantCulture))!);

        await using var database = await Upgrade.OnSqlite(format);

        await using var db = database.Context();
        format.Check(await StoredRows.Read(db, TestContext.Current.CancellationToken));
    }
}

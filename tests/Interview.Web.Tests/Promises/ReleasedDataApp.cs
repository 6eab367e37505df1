using Interview.Architecture.Tests;
using Interview.Web.Tests.Hosting;
using Microsoft.Data.Sqlite;

namespace Interview.Web.Tests.Promises;

/// <summary>The app with a copy of the latest release's database, which has rows in every table.</summary>
public sealed class ReleasedDataApp : App
{
    public ReleasedDataApp()
    {
        var latest = Repository.Files("tests/Interview.Data.Tests/Formats", "*.sqlite").Last();
        File.Copy(latest, new SqliteConnectionStringBuilder(Connection).DataSource, overwrite: true);
    }
}

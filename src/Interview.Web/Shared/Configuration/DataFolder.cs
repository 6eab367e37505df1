using System.Data.Common;

namespace Interview.Web.Shared.Configuration;

/// <summary>The app's per-user data folder, which survives updates and rebuilds.</summary>
public static class DataFolder
{
    public static string Location { get; } = Path.Combine(
        Environment.GetFolderPath(
            Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify),
        "interview");

    /// <summary>The connection string of a SQLite file.</summary>
    public static string BuildConnectionString(string folder, string file) =>
        new DbConnectionStringBuilder { ["Data Source"] = Path.Combine(folder, file) }.ConnectionString;
}

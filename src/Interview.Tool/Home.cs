using Interview.Cli;
using Interview.Web.Shared.Configuration;
using Interview.Web.Site.Hosting;

namespace Interview.Tool;

/// <summary>What the tool carries, what lies around it, and where it keeps what has to outlive it.</summary>
internal static class Home
{
    private static readonly string[] PlacesHere = ["content", "."];

    /// <summary>The question bank that comes with the tool.</summary>
    public static string Bank { get; } = Path.Combine(AppContext.BaseDirectory, "content");

    /// <summary>
    /// How to reach the answers. They lie in the user's data folder, because an update replaces the tool's own.
    /// </summary>
    public static string Database { get; } = DataFolder.BuildConnectionString(DataFolder.Location, "interview.db");

    /// <summary>The question bank of the current folder, or null where it has none.</summary>
    public static string? BankHere() =>
        PlacesHere.FirstOrDefault(folder => Directory.Exists(Path.Combine(folder, "questions")));

    /// <summary>What the commands on a question bank use where the command line does not say it.</summary>
    public static Defaults CommandDefaults()
    {
        var here = BankHere();
        return new Defaults
        {
            Content = here ?? Bank,
            Shipped = Bank,
            Note = here is null ? "Using the questions that come with interview. Choose others with --content." : null,
            Database = SiteSettings.Database,
            LoadConfiguration = () => AppLauncher.CreateBuilder([], SiteSettings.Complete).Configuration,
        };
    }
}

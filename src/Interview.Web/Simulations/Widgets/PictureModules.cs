namespace Interview.Web.Simulations.Widgets;

/// <summary>Lists the scripts that draw pictures. The service worker saves them with a page that has one.</summary>
/// <remarks>They share most of their code, and a change of settings can bring another kind of picture.</remarks>
internal static class PictureModules
{
    public const string Route = "/simulations/modules";

    private static readonly string[] Folders = ["simulations/sandbox", "simulations/stage", "simulations/widget"];

    public static string[] List(IWebHostEnvironment environment) =>
    [
        .. from folder in Folders
           from file in environment.WebRootFileProvider.GetDirectoryContents(folder)
           where file.Name.EndsWith(".js", StringComparison.Ordinal)
           select $"/{folder}/{file.Name}",
    ];
}

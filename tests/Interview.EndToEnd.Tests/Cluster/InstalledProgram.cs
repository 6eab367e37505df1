namespace Interview.EndToEnd.Tests.Cluster;

/// <summary>Finds the programs that <c>.ci/setup</c> installs.</summary>
internal static class InstalledProgram
{
    /// <summary>Returns the program's path, or skips the test.</summary>
    public static string Require(string name)
    {
        var path = (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(Path.PathSeparator)
            .Concat(["/usr/sbin", "/usr/libexec/docker/cli-plugins"])
            .Select(folder => Path.Combine(folder, name))
            .FirstOrDefault(File.Exists);
        Assert.SkipWhen(path is null, $"{name} is not installed.");
        return path;
    }
}

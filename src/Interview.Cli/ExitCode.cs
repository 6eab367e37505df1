namespace Interview.Cli;

/// <summary>The exit codes of the commands that don't define their own.</summary>
internal static class ExitCode
{
    /// <summary>The command succeeded. An import or export converted everything.</summary>
    public const int Done = 0;

    /// <summary>The command failed or found errors. An import or export wrote nothing.</summary>
    public const int Failed = 1;

    /// <summary>The output was written, but some content was omitted.</summary>
    public const int DoneWithLosses = 2;
}

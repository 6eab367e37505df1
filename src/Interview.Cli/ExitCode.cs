namespace Interview.Cli;

/// <summary>The exit codes of the import and export commands.</summary>
internal static class ExitCode
{
    /// <summary>Everything was converted.</summary>
    public const int Done = 0;

    /// <summary>Nothing was written.</summary>
    public const int Failed = 1;

    /// <summary>The output was written, but some content was omitted.</summary>
    public const int DoneWithLosses = 2;
}

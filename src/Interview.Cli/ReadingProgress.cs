namespace Interview.Cli;

/// <summary>Reports progress once per second while a large file is read.</summary>
internal sealed class ReadingProgress : IProgress<int>
{
    private const int BytesPerMegabyte = 1024 * 1024;

    // Smaller files load too quickly to need progress.
    private const int LargeFileBytes = BytesPerMegabyte;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly TextWriter _output;
    private readonly TimeProvider _clock;
    private long _lastReportTimestamp;

    private ReadingProgress(TextWriter output, TimeProvider clock)
    {
        _output = output;
        _clock = clock;
        _lastReportTimestamp = clock.GetTimestamp();
    }

    /// <summary>Creates a progress reporter, or returns null if the file is too small to need one.</summary>
    public static ReadingProgress? Start(Stream file, TextWriter output, TimeProvider clock)
    {
        if (file.Length <= LargeFileBytes)
        {
            return null;
        }

        output.WriteLine($"Reading {file.Length / BytesPerMegabyte} MB.");
        return new ReadingProgress(output, clock);
    }

    public void Report(int value)
    {
        if (_clock.GetElapsedTime(_lastReportTimestamp) >= Interval)
        {
            _output.WriteLine($"Questions read so far: {value}.");
            _lastReportTimestamp = _clock.GetTimestamp();
        }
    }
}

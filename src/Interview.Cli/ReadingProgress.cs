namespace Interview.Cli;

/// <summary>Reports progress once per second while a large file is read.</summary>
internal sealed class ReadingProgress : IProgress<int>
{
    // Smaller files load too quickly to need progress.
    private const int Large = 1024 * 1024;

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private readonly TextWriter _output;
    private readonly TimeProvider _clock;
    private long _last;

    private ReadingProgress(TextWriter output, TimeProvider clock)
    {
        (_output, _clock, _last) = (output, clock, clock.GetTimestamp());
    }

    /// <summary>Creates a progress reporter, or returns null if the file is too small to need one.</summary>
    public static ReadingProgress? Of(Stream file, TextWriter output, TimeProvider clock)
    {
        if (file.Length <= Large)
        {
            return null;
        }

        output.WriteLine($"Reading {file.Length / Large} MB.");
        return new ReadingProgress(output, clock);
    }

    public void Report(int value)
    {
        if (_clock.GetElapsedTime(_last) >= Pause)
        {
            _output.WriteLine($"Questions read so far: {value}.");
            _last = _clock.GetTimestamp();
        }
    }
}

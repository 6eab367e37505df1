using System.Buffers.Binary;

namespace Interview.Web.Interviews.Speech;

/// <summary>
/// A candidate's speech between two pauses, as wav.js writes it: 16-bit mono at 16 kHz. No other format is accepted, so
/// its size limits its duration.
/// </summary>
internal sealed record AudioClip(byte[] Wav)
{
    /// <summary>One minute of audio.</summary>
    public const int MaxBytes = HeaderBytes + (60 * BytesPerSecond);

    private const int HeaderBytes = 44;
    private const int FormatOffset = 8;
    private const int DataSizeOffset = HeaderBytes - sizeof(int);
    private const int BytesPerSecond = 32_000;

    /// <summary>From "WAVE" to "data": PCM, one channel, 16,000 samples and 32,000 bytes a second, 16 bits.</summary>
    private static readonly byte[] Format =
        [.. "WAVEfmt "u8, .. Convert.FromHexString("1000000001000100803E0000007D000002001000"), .. "data"u8];

    public TimeSpan Length => TimeSpan.FromSeconds((double)(Wav.Length - HeaderBytes) / BytesPerSecond);

    /// <summary>Creates a clip from a WAV file, or returns null if it has another format or no samples.</summary>
    public static AudioClip? Parse(byte[] wav)
    {
        if (wav.Length <= HeaderBytes)
        {
            return null;
        }

        var hasExpectedFormat = wav.AsSpan().StartsWith("RIFF"u8) && wav.AsSpan(FormatOffset).StartsWith(Format);
        var declaredDataBytes = BinaryPrimitives.ReadInt32LittleEndian(wav.AsSpan(DataSizeOffset));
        return hasExpectedFormat && declaredDataBytes == wav.Length - HeaderBytes ? new AudioClip(wav) : null;
    }
}

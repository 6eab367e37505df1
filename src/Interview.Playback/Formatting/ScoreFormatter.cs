namespace Interview.Playback.Formatting;

/// <summary>Formats scores: whole numbers without decimals, others with up to two.</summary>
public static class ScoreFormatter
{
    public static string Format(double score) => Numbers.Format(score);
}

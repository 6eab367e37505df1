using Interview.Practice.Explain;

namespace Interview.Web.Study.Explain;

/// <summary>The words for a take's result.</summary>
internal static class TakeText
{
    public static string FormatVerdict(PastTake take) => take.Held switch
    {
        null => "Not decided",
        true => take.WasRun ? "It held" : "Correct",
        false => take.WasRun ? "It broke" : "Wrong",
    };
}

using System.Diagnostics.Metrics;

namespace Interview.Data;

/// <summary>The data layer's metrics. They cost almost nothing without a listener.</summary>
public static class DataMeter
{
    /// <summary>The meter name that listeners subscribe to.</summary>
    public const string Name = "Interview.Data";

    internal static readonly Meter Meter = new(Name);

    private static readonly Counter<int> SavedAnswers = Meter.CreateCounter<int>(
        "interview.answers.saved", "{answer}", "Committed answers.");

    /// <summary>Counts the answer if it was saved, and returns the result unchanged.</summary>
    internal static Result<T> RecordAnswer<T>(Result<T> result)
        where T : notnull
    {
        if (result.Refusal is null)
        {
            SavedAnswers.Add(1);
        }

        return result;
    }
}

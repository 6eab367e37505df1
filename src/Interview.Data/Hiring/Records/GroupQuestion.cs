using System.Collections.Immutable;

namespace Interview.Data.Hiring.Records;

/// <summary>A demographic survey question, used to detect different outcomes between groups.</summary>
/// <param name="Name">The key used in forms and counters.</param>
/// <param name="Title">The display name.</param>
/// <param name="Groups">The answer options. Their text is part of the stored counter names.</param>
public sealed record GroupQuestion(string Name, string Title, ImmutableArray<string> Groups)
{
    /// <summary>All questions. Race and ethnicity are as in the EEO-1 report.</summary>
    public static readonly ImmutableArray<GroupQuestion> All =
    [
        new("gender", "Gender", ["Woman", "Man", "Another gender"]),
        new("origin", "Race or ethnicity",
        [
            "American Indian or Alaska Native",
            "Asian",
            "Black or African American",
            "Hispanic or Latino",
            "Native Hawaiian or Other Pacific Islander",
            "White",
            "Two or more races",
        ]),
    ];

    /// <summary>Returns the name of the counter for an answer.</summary>
    internal string GetCounterName(string group) => $"{Name}/{group}";
}

using System.Text.RegularExpressions;

namespace Interview.Questions.Reading;

/// <summary>The headings of a question file that editors and exporters also read and write.</summary>
public static partial class Headings
{
    public const string FollowUps = "Follow-ups";
    public const string RedFlags = "Red flags";

    internal const string CommonAnswer = "Where the common answer errs";

    /// <summary>
    /// Matches the headings of sections, and near misses. Those are errors, because as part of the prompt they would
    /// show the answer to candidates.
    /// </summary>
    [GeneratedRegex(
        @"^((\w+ )?(answer|solution|explanation|rubric|hint|red flag)s?( key)?|follow.?ups?( questions)?|why"
            + $"|what to look for|{CommonAnswer}):?$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000)]
    public static partial Regex SectionName { get; }
}

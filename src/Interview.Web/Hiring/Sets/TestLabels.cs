using Interview.Data.Hiring.Assessing;
using Interview.Playback.Formatting;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.Sets;

/// <summary>Tells a set's tests apart.</summary>
internal static class TestLabels
{
    public static string Describe(Assessment test) =>
        $"{test.Terms.Title}, from {TimeText.FormatDateTime(test.Terms.OpensAt)} "
        + $"({Numbers.Pluralize(test.Candidates, "candidate")})";
}

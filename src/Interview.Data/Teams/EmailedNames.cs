using System.Diagnostics.CodeAnalysis;

namespace Interview.Data.Teams;

/// <summary>What the site's emails repeat: the names of candidates and teams, and the titles of assessments.</summary>
public static class EmailedNames
{
    /// <summary>Whether a name is one line without a link, so that nobody sends their own text in its place.</summary>
    public static bool IsPlain([NotNullWhen(true)] string? name) =>
        !string.IsNullOrWhiteSpace(name)
        && !name.Contains("://", StringComparison.Ordinal)
        && !name.Trim().Any(letter => char.IsControl(letter) || letter is '\u2028' or '\u2029');
}

using System.Text.RegularExpressions;

namespace Interview.Architecture.Tests;

/// <summary>With <c>maxlength</c>, a browser drops the rest of a pasted text without a word.</summary>
public partial class TextLimitTests
{
    /// <summary>Search boxes, whose text isn't stored.</summary>
    private static readonly string[] SearchLimits = ["SearchQuery.MaxTextLength", "MaxQueryLength"];

    [GeneratedRegex(
        @"\b(?i:maxlength)=""(?<limit>[^""]*)""|\.maxLength\b|\bmaxLength:|""maxlength""",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex MaxLength { get; }

    [Fact]
    public void No_field_cuts_what_people_type() => Repository.AssertNone(
        from file in Repository.Files("src/Interview.Web", "*.razor").Concat(Repository.Files("wwwroot", "*.js"))
        where !Repository.Relative(file).Contains("vendor", StringComparison.Ordinal)
        from line in File.ReadLines(file).Index()
        from match in MaxLength.Matches(line.Item.Replace("dataset.maxLength", "", StringComparison.Ordinal))
        where !SearchLimits.Any(limit => match.Groups["limit"].Value.EndsWith(limit, StringComparison.Ordinal))
        select $"{Repository.Relative(file)}:{line.Index + 1}: use data-max-length, which keeps the text");
}

using System.Text.RegularExpressions;

namespace Interview.Judge.Tests.CPython;

/// <summary>A section of Members.md: a module or a class, and uses of its members on the variable <c>it</c>.</summary>
internal sealed partial record MemberSection(string Owner, string Subject, List<string> Uses)
{
    public static List<MemberSection> All { get; } = Read();

    public string? Module => Owner.Split(' ') is [_, var name] ? name : null;

    public string Setup => Module is null ? "" : $"import {Module} as module";

    public IEnumerable<string> Members =>
        Uses.SelectMany(use => Member.Matches(use)).Select(match => match.Value).Distinct();

    [GeneratedRegex(@"^\[(?<owner>(module )?[\w.]+)\] ?(?<subject>.*)", RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex Header { get; }

    [GeneratedRegex(@"(?<=\bit\.)\w+", RegexOptions.None, 10_000)]
    private static partial Regex Member { get; }

    private static List<MemberSection> Read()
    {
        var sections = new List<MemberSection>();
        foreach (var line in Bank.Listings("CPython/Members.md")[0].Code.Split('\n').Where(line => line.Length > 0))
        {
            if (Header.Match(line) is { Success: true, Groups: var groups })
            {
                var subject = groups["subject"].Length > 0 ? groups["subject"].Value : "module";
                sections.Add(new(groups["owner"].Value, subject, []));
            }
            else
            {
                sections[^1].Uses.AddRange(
                    line.Split(" ; ").Select(use => use.Replace("@", "it.", StringComparison.Ordinal)));
            }
        }

        return sections;
    }
}

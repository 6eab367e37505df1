using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using Interview.Data.Hiring.Sets;

namespace Interview.Web.Hiring.Sets.Files;

/// <summary>Parses a question set file, as written by <c>SetMarkdown</c> or edited by hand.</summary>
internal sealed partial class SetMarkdownParser
{
    private const string SectionPrefix = "## ";
    private const string HeadingPrefix = "# ";
    private const string ItemPrefix = "- ";
    private const string IdKey = "id:";

    private readonly List<SetSection> _sections = [];
    private readonly List<ImmutableArray<string>> _exclusionGroups = [];
    private Guid? _id;
    private string? _title;

    private SetMarkdownParser()
    {
    }

    /// <summary>Returns the set, or the first invalid line and the reason.</summary>
    public static (SetMarkdown? Set, string? Problem) Parse(string text)
    {
        var parser = new SetMarkdownParser();
        foreach (var (lineIndex, line) in text.Split('\n').Index())
        {
            if (parser.ParseLine(line.Trim()) is { } problem)
            {
                return (null, $"{SetMarkdown.FileName}, line {lineIndex + 1}: {problem}");
            }
        }

        if (parser._title is null)
        {
            return (null, $"{SetMarkdown.FileName}: The title is missing. Write it as “# Title”.");
        }

        var definition = new SetDefinition([.. parser._sections], [.. parser._exclusionGroups]);
        return (new SetMarkdown(parser._id, parser._title, definition), null);
    }

    /// <summary>Parses a line and returns an error message, if any.</summary>
    private string? ParseLine(string line)
    {
        if (line.Length == 0 || line == "---")
        {
            return null;
        }

        if (line.StartsWith(IdKey, StringComparison.Ordinal) && _title is null)
        {
            _id = Guid.TryParse(line.AsSpan(IdKey.Length).Trim(), out var id) ? id : null;
            return null;
        }

        // The added space lets a heading without a title, which is only its # marker, match the prefixes.
        var paddedLine = $"{line} ";
        if (paddedLine.StartsWith(SectionPrefix, StringComparison.Ordinal))
        {
            return StartSection(UnescapeHeading(paddedLine[SectionPrefix.Length..]));
        }

        if (paddedLine.StartsWith(HeadingPrefix, StringComparison.Ordinal))
        {
            return ParseHeading(UnescapeHeading(paddedLine[HeadingPrefix.Length..]));
        }

        if (line.StartsWith(ItemPrefix, StringComparison.Ordinal))
        {
            return ParseItem(line[ItemPrefix.Length..].Trim());
        }

        return ParseSectionSettings(line);
    }

    private static string UnescapeHeading(string heading) => SetMarkdown.Unescape(heading.Trim());

    private string? StartSection(string section)
    {
        _sections.Add(new SetSection(section, Points: 1, Minutes: 0, IsShuffled: false, []));
        return _exclusionGroups.Count == 0 ? null : $"Sections come before “# {SetMarkdown.ExclusionHeading}”.";
    }

    private string? ParseHeading(string heading)
    {
        if (_title is null)
        {
            _title = heading;
            return null;
        }

        _exclusionGroups.Add([]);
        return heading == SetMarkdown.ExclusionHeading
            ? null
            : $"Write “## {heading}” for a section, or “# {SetMarkdown.ExclusionHeading}”.";
    }

    private string? ParseSectionSettings(string line)
    {
        var settings = SettingsRegex().Match(line).Groups;
        var hasMinutes = int.TryParse(settings["minutes"].ValueSpan, CultureInfo.InvariantCulture, out var minutes);
        var hasPoints = double.TryParse(settings["points"].ValueSpan, CultureInfo.InvariantCulture, out var points)
            && double.IsFinite(points);
        if (_sections.Count == 0 || !hasMinutes || !hasPoints)
        {
            return "This can't be read. Below the title of a section, write “30 minutes, 2 points each”.";
        }

        _sections[^1] = _sections[^1] with
        {
            Minutes = minutes,
            Points = points,
            IsShuffled = settings["shuffled"].Success,
        };
        return null;
    }

    private string? ParseItem(string line)
    {
        var worth = WorthRegex().Match(line);
        var item = line[..worth.Index];
        var draw = DrawRegex().Match(item);
        var link = LinkRegex().Match(item);
        var question = link.Success ? link.Groups["question"].Value : item;
        if (!draw.Success && !IsQuestionId(question))
        {
            var namesFile = item.TrimEnd(')').EndsWith(SetMarkdown.FileExtension, StringComparison.OrdinalIgnoreCase);
            return namesFile
                ? SetMarkdown.NewQuestionHint
                : "Write the ID of a question, a link to its file, or “Draw 3: replication, level 2 to 4”.";
        }

        if (_exclusionGroups.Count > 0)
        {
            _exclusionGroups[^1] = _exclusionGroups[^1].Add(question);
            return draw.Success ? "Only questions can be in a group." : null;
        }

        if (_sections.Count == 0)
        {
            return "Begin a section first, such as “## Basics”.";
        }

        SetPart part = draw.Success ? ParseDraw(draw) : new FixedPart(question);
        var count = Math.Max(1, (part as DrawnPart)?.Count ?? 1);
        part = part with
        {
            Points = ParseAmount(
            worth, "points", count),
            Minutes = ParseAmount(worth, "minutes", count)
        };
        var section = _sections[^1];
        _sections[^1] = section with { Parts = section.Parts.Add(part) };
        return null;
    }

    private static double? ParseAmount(Match worth, string name, int count)
    {
        if (!worth.Groups[name].Success)
        {
            return null;
        }

        var amount = double.Parse(worth.Groups[name].ValueSpan, CultureInfo.InvariantCulture);
        return worth.Groups[$"{name}InAll"].Success ? amount / count : amount;
    }

    private static bool IsQuestionId(string text) =>
        IdRegex().IsMatch(text) && !text.EndsWith(SetMarkdown.FileExtension, StringComparison.Ordinal);

    private static DrawnPart ParseDraw(Match draw)
    {
        if (draw.Groups["pool"] is { Success: true } pool)
        {
            return DrawnPart.FromReserved(ParseNumber("count"), pool.Value);
        }

        var kind = draw.Groups["kind"];
        return new DrawnPart(
            ParseNumber("count"),
            draw.Groups["topic"].Value,
            ParseNumber("from"),
            ParseNumber("to"),
            kind.Success ? kind.Value : null)
        {
            TakesPublic = draw.Groups["public"].Success,
            UsesTeamPool = draw.Groups["ours"].Success,
        };

        int ParseNumber(string name) => int.Parse(draw.Groups[name].ValueSpan, CultureInfo.InvariantCulture);
    }

    [GeneratedRegex(
        "^(?<minutes>-?[0-9]+) minutes?, (?<points>[^ ,]+) points? each(?<shuffled>, shuffled)?$",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex SettingsRegex();

    [GeneratedRegex(
        "^Draw (?<count>-?[0-9]{1,9})(: reserved/(?<pool>[^ ,/]+)"
        + "|(: (?<topic>[^ ,]*)|(?<ours> of ours): (?<topic>.*))"
            + ", level (?<from>[0-9]{1,9}) to (?<to>[0-9]{1,9})"
        + "(, (?<kind>[^ ,]+))?(?<public>, public answers too)?)$",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex DrawRegex();

    [GeneratedRegex(
        @"(; (?<points>[0-9]{1,9}(\.[0-9]+)?) points?(?<pointsInAll> in all)?)?"
            + @"(; (?<minutes>[0-9]{1,9}(\.[0-9]+)?) minutes?(?<minutesInAll> in all)?)?$",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex WorthRegex();

    [GeneratedRegex(
        @"\]\((\./)?questions/(?<question>[^()]+)\.md\)$",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex LinkRegex();

    [GeneratedRegex("^[^ /]+(/[^ /]+)+$", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex IdRegex();
}

using System.Collections.Immutable;

namespace Interview.Questions.Reading;

/// <summary>Reads <c>sources.yaml</c>.</summary>
internal static class SourcesReader
{
    /// <summary>Returns the valid sources.</summary>
    public static ImmutableArray<Source> Read(BankFile file)
    {
        var root = YamlReader.ReadFile(file);
        if (root is null)
        {
            return [];
        }

        var sources = new List<Source>();
        foreach (var entry in root.Entries)
        {
            if (entry.Value is YamlMap map)
            {
                sources.Add(ReadSource(entry.Key, map, file.Faults));
            }
            else
            {
                file.Faults.Add(
                    entry.Line,
                    $"The source \"{entry.Key}\" has no keys.",
                    "Write authors, title and published below it.");
            }
        }

        return [.. sources.Where(source => source.Title.Length > 0)];
    }

    private static Source ReadSource(string key, YamlMap map, FaultList faults)
    {
        var fields = new Fields(map, faults, ["authors", "title", "published", "url", "sections"]);
        var url = ValidateUrl(fields.OptionalText("url"), fields, faults);
        var sectionMaps = fields.Maps("sections");
        return new Source(key, fields.Text("authors"), fields.Text("title"), fields.Text("published"), url)
        {
            Sections = ReadSections(sectionMaps, faults),
        };
    }

    private static ImmutableArray<(string Name, string Url)> ReadSections(
        ImmutableArray<YamlMap> maps, FaultList faults)
    {
        var sections = new List<(string Name, string Url)>();
        foreach (var map in maps)
        {
            var fields = new Fields(map, faults, ["name", "url"]);
            var url = ValidateUrl(fields.Text("url"), fields, faults);
            if (!string.IsNullOrEmpty(url))
            {
                sections.Add((fields.Text("name"), url));
            }
        }

        return [.. sections];
    }

    private static string? ValidateUrl(string? url, Fields fields, FaultList faults)
    {
        if (url is { Length: > 0 } && !IsHttps(url))
        {
            faults.Add(fields.LineOf("url"), $"The url \"{url}\" isn't an HTTPS URL.", "Write one, or remove the key.");
            return null;
        }

        return url;
    }

    private static bool IsHttps(string url) =>
        url.StartsWith("https://", StringComparison.Ordinal)
        && Rendering.Address.Classify(url) == Rendering.AddressKind.External;
}

using System.Collections.Immutable;

namespace Interview.Questions.Reading;

/// <summary>Reads <c>topics.yaml</c>.</summary>
internal static class TopicsReader
{
    /// <summary>Returns the valid topics, in file order.</summary>
    public static ImmutableArray<Topic> Read(BankFile file)
    {
        var root = YamlReader.ReadFile(file);
        if (root is null)
        {
            return [];
        }

        var topics = new List<Topic>();
        foreach (var map in new Fields(root, file.Faults, ["modules"]).Maps("modules"))
        {
            var fields = new Fields(map, file.Faults, ["slug", "title", "short-title", "topics"]);
            var subject = new Subject(fields.Text("slug"), fields.Text("title"));
            subject = subject with { ShortTitle = fields.OptionalText("short-title") ?? subject.Title };
            topics.AddRange(fields.Maps("topics").Select(topic => ReadTopic(topic, subject, file.Faults)));
        }

        var duplicates = topics.GroupBy(topic => topic.Slug, StringComparer.Ordinal)
            .Where(group => group.Skip(1).Any());
        foreach (var duplicate in duplicates)
        {
            file.Faults.Add(1, $"The topic \"{duplicate.Key}\" appears twice.", "Keep one of the two.");
        }

        return
        [
            .. topics.Where(topic => topic is { Slug.Length: > 0, Title.Length: > 0 })
                .DistinctBy(topic => topic.Slug, StringComparer.Ordinal),
        ];
    }

    private static Topic ReadTopic(YamlMap map, Subject subject, FaultList faults)
    {
        var fields = new Fields(map, faults, ["slug", "title"]);
        return new Topic(fields.Text("slug"), fields.Text("title"), subject);
    }
}

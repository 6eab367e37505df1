namespace Interview.Practice.Coaching;

/// <summary>Sorts topics by priority, and moves what a topic builds on ahead of it.</summary>
public static class TeachingOrder
{
    /// <summary>Topics of equal priority keep their order. In a cycle, one prerequisite is ignored.</summary>
    public static IReadOnlyList<SyllabusTopic> Sort(IReadOnlyList<SyllabusTopic> topics)
    {
        var unvisited = topics.ToDictionary(topic => topic.Slug, StringComparer.Ordinal);
        var sorted = new List<SyllabusTopic>();
        foreach (var topic in topics.OrderByDescending(topic => topic.IsEssential).ThenBy(GetGroup))
        {
            Visit(topic.Slug);
        }

        return sorted;

        void Visit(string slug)
        {
            if (!unvisited.Remove(slug, out var topic))
            {
                return;
            }

            foreach (var prerequisite in topic.Prerequisites)
            {
                Visit(prerequisite);
            }

            sorted.Add(topic);
        }
    }

    /// <summary>A preset's topics stay in its order, whether or not they belong to the round.</summary>
    private static TopicPriority GetGroup(SyllabusTopic topic) =>
        topic is { IsInPreset: true, IsInRound: false } ? TopicPriority.InRound : topic.Priority;
}

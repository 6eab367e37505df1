using System.Collections.Immutable;
using Interview.Questions;

namespace Interview.Web.Study.Topics;

/// <summary>The bank's topics with their material, in teaching order.</summary>
internal sealed class TopicCatalog(QuestionBank bank)
{
    public ImmutableArray<TopicOutline> All { get; } = [.. bank.Topics.Select(topic => new TopicOutline(bank, topic))];

    public ILookup<Subject, TopicOutline> BySubject => field ??= All.ToLookup(outline => outline.Topic.Subject);

    private Dictionary<string, TopicOutline> BySlug =>
        field ??= All.ToDictionary(outline => outline.Slug, StringComparer.Ordinal);

    public TopicOutline? Find(string slug) => BySlug.GetValueOrDefault(slug);

    /// <summary>Finds the topic that a URL names.</summary>
    /// <param name="subject">What the topic's slug begins with, or its subject's slug, which can differ.</param>
    /// <param name="name">The rest of the topic's slug.</param>
    public TopicOutline? Find(string subject, string name) =>
        Find($"{subject}/{name}")
        ?? All.FirstOrDefault(outline => outline.Name == name && outline.Topic.Subject.Slug == subject);
}

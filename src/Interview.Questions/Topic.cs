namespace Interview.Questions;

/// <summary>A topic of <c>topics.yaml</c>.</summary>
/// <param name="Slug">Subject and topic, such as <c>replication/quorum</c>.</param>
/// <param name="Title">The name that a learner sees.</param>
/// <param name="Subject">The subject that it belongs to.</param>
public sealed record Topic(string Slug, string Title, Subject Subject);

/// <summary>A subject of <c>topics.yaml</c>: a group of topics.</summary>
/// <param name="Slug">Its slug, such as <c>replication</c>.</param>
/// <param name="Title">The name that a learner sees.</param>
public sealed record Subject(string Slug, string Title)
{
    /// <summary>The name for lists and sentences. It's the title, unless the file has a <c>short-title</c>.</summary>
    public string ShortTitle { get; internal init; } = Title;
}

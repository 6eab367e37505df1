using System.Collections.Immutable;

namespace Interview.Questions;

/// <summary>A scenario's explanatory text and topics.</summary>
/// <param name="Slug">The scenario's ID, which is the file name without its extension.</param>
/// <param name="Title">Its title: the scenario's own, unless the front matter has another.</param>
/// <param name="Summary">One sentence for lists, which gives no result away.</param>
/// <param name="Topics">The slugs of its topics, at least one; the first decides the subject.</param>
/// <param name="Setup">The setup before the first heading, on which learners base their predictions.</param>
/// <param name="Body">The text from the first heading on, which tells the result.</param>
public sealed record ScenarioText(
    string Slug,
    string Title,
    string Summary,
    ImmutableArray<string> Topics,
    ImmutableArray<DocumentPart> Setup,
    ImmutableArray<DocumentPart> Body);

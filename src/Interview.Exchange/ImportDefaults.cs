namespace Interview.Exchange;

/// <summary>Defaults for fields that an imported question omits. Null leaves the field blank.</summary>
/// <param name="Topic">A topic of <c>topics.yaml</c>.</param>
/// <param name="Level">The difficulty, from 1 to 5.</param>
/// <param name="Source">A key of <c>sources.yaml</c> with a location, such as <c>gifford-1979, section 2</c>.</param>
public sealed record ImportDefaults(string? Topic = null, int? Level = null, string? Source = null);

using System.Collections.Immutable;

namespace Interview.Questions.Situations;

/// <summary>What Explain asks about a topic, from <c>situations/&lt;subject&gt;/&lt;topic&gt;.yaml</c>.</summary>
/// <param name="Topic">The topic's slug.</param>
/// <param name="Scripts">One for each situation, in the order in which they're asked.</param>
public sealed record TopicSituations(string Topic, ImmutableArray<TakeScript> Scripts);

using System.Collections.Frozen;
using System.Collections.Immutable;

namespace Interview.Questions.Reading;

/// <summary>A set of named entries, such as topics or sources, that other files refer to.</summary>
/// <param name="Entries">The entries, in file order.</param>
/// <param name="ByName">The entries, keyed by name.</param>
/// <param name="IsWhole">Whether the file had no errors, so that an unknown name is an invalid reference.</param>
public sealed record Register<T>(ImmutableArray<T> Entries, FrozenDictionary<string, T> ByName, bool IsWhole);

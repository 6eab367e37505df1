using System.Collections.Immutable;

namespace Interview.Questions.Reading;

/// <summary>A YAML node with its line number, for error messages.</summary>
/// <param name="Line">The line of the file, from 1.</param>
public closed record YamlNode(int Line);

/// <summary>A single value.</summary>
public sealed record YamlText(int Line, string Value) : YamlNode(Line)
{
    /// <summary>The line on which the value's text starts, if it's a block that keeps its line breaks.</summary>
    public int? BlockLine { get; init; }
}

/// <summary>A list.</summary>
internal sealed record YamlList(int Line, ImmutableArray<YamlNode> Items) : YamlNode(Line);

/// <summary>A YAML mapping with unique keys.</summary>
public sealed record YamlMap(int Line, ImmutableArray<YamlEntry> Entries) : YamlNode(Line);

/// <summary>A key with its value.</summary>
public sealed record YamlEntry(int Line, string Key, YamlNode Value);

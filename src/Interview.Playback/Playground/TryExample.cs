namespace Interview.Playback.Playground;

/// <summary>A sample input for a playground page.</summary>
/// <param name="Name">The example's name in URLs.</param>
/// <param name="Title">The display title.</param>
public sealed record TryExample(string Name, string Title, string Text);

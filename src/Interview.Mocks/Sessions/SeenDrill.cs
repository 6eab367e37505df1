namespace Interview.Mocks.Sessions;

/// <summary>A drill that a learner answered in a short mock.</summary>
/// <param name="Mock">The slug of its mock.</param>
/// <param name="Question">The drill's title.</param>
/// <param name="Run">The drill's scenario and settings.</param>
/// <param name="Variant">The index of the prediction that was asked.</param>
public sealed record SeenDrill(string Mock, string Question, string? Run, int Variant);

namespace Interview.Web.Library.Code;

/// <summary>The fields of a form that starts a mock or a timed exercise. Each has a default.</summary>
/// <param name="Way">The user's role opposite a friend, or a way to practice alone.</param>
/// <param name="When">When the two meet, in the user's time zone.</param>
internal sealed record StartChoices(
    string? Way = null, string? When = null, string? Minutes = null, string? Level = null);

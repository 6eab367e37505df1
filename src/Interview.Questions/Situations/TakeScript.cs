using System.Collections.Immutable;

namespace Interview.Questions.Situations;

/// <summary>Everything that one take asks. A take stores a copy, so the member names are persisted.</summary>
/// <param name="Id">Identifies the situation within its topic.</param>
/// <param name="First">The decision that counts.</param>
/// <param name="Harder">The decision that follows one that held, if any.</param>
/// <param name="Points">What a strong first answer says.</param>
/// <param name="Line">The sentence to take away.</param>
public sealed record TakeScript(
    string Id, DecisionPrompt First, DecisionPrompt? Harder, ImmutableArray<string> Points, string Line);

namespace Interview.Simulation.Scenarios;

/// <summary>A change of settings or of the protocol that makes the invariants hold.</summary>
/// <param name="Name">What to do, in a few words.</param>
/// <param name="Why">Why it works, and what it costs.</param>
/// <param name="Change">
/// The settings to change, as a query string such as <c>w=2&amp;r=2</c>, or empty if the change isn't modeled.
/// </param>
/// <param name="Broken">
/// A query string of settings that violate an invariant, but satisfy all of them once <paramref name="Change"/> is
/// applied. Empty for the default settings.
/// </param>
public sealed record Fix(string Name, string Why, string Change = "", string Broken = "");

using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios;

/// <summary>The definition of a scenario's configurable input.</summary>
/// <param name="Name">The name in URLs and question files, such as <c>w</c>.</param>
/// <param name="Label">The name that a learner sees, such as "W, write quorum".</param>
/// <param name="Meaning">A one-sentence description.</param>
public closed record Parameter(string Name, string Label, string Meaning);

/// <summary>A scenario parameter that takes an integer within a range.</summary>
/// <param name="Name">The name in URLs.</param>
/// <param name="Label">The name that a learner sees.</param>
/// <param name="Meaning">A one-sentence description.</param>
/// <param name="Unit">The unit in the plural, such as "replicas".</param>
/// <param name="Min">The smallest value allowed.</param>
/// <param name="Max">The largest value allowed.</param>
/// <param name="Default">The default value. Prefer one that violates an invariant.</param>
/// <param name="AtMost">The name of an earlier parameter whose value this one may not exceed, or null.</param>
public sealed record WholeNumber(
    string Name, string Label, string Meaning, string Unit, int Min, int Max, int Default, string? AtMost = null)
    : Parameter(Name, Label, Meaning);

/// <summary>A scenario parameter that takes a decimal number within a range.</summary>
/// <param name="Name">The name in URLs.</param>
/// <param name="Label">The name that a learner sees.</param>
/// <param name="Meaning">A one-sentence description.</param>
/// <param name="Unit">The unit in the plural, such as "seconds".</param>
/// <param name="Min">The smallest value allowed.</param>
/// <param name="Max">The largest value allowed.</param>
/// <param name="Default">The default value.</param>
public sealed record DecimalNumber(
    string Name, string Label, string Meaning, string Unit, decimal Min, decimal Max, decimal Default)
    : Parameter(Name, Label, Meaning);

/// <summary>A Boolean scenario parameter, written as <c>on</c> or <c>off</c>.</summary>
/// <param name="Name">The name in URLs.</param>
/// <param name="Label">The name that a learner sees.</param>
/// <param name="Meaning">What switching it on does.</param>
/// <param name="Default">Whether the switch is on by default.</param>
public sealed record Switch(string Name, string Label, string Meaning, bool Default)
    : Parameter(Name, Label, Meaning)
{
    /// <summary>The setting value of a switch that's on.</summary>
    public const string On = "on";

    /// <summary>The setting value of a switch that's off.</summary>
    public const string Off = "off";

    internal static string Of(bool isOn) => isOn ? On : Off;
}

/// <summary>A scenario parameter that takes one of several named options.</summary>
/// <param name="Name">The name in URLs.</param>
/// <param name="Label">The name that a learner sees.</param>
/// <param name="Meaning">A one-sentence description.</param>
/// <param name="Values">The names allowed; the first is the default.</param>
public sealed record OneOf(string Name, string Label, string Meaning, ImmutableArray<string> Values)
    : Parameter(Name, Label, Meaning)
{
    /// <summary>Accepts values besides the named ones, such as a diagram that the user built.</summary>
    internal Func<string, bool>? IsValidCustomValue { get; init; }

    /// <summary>The values that another setting has replaced. A control offers them only if a link uses them.</summary>
    public Sequence<string> UnlistedValues { get; init; }
}

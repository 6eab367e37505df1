namespace Interview.Web.Simulations.Widgets;

/// <summary>A link that carries a widget's current settings.</summary>
/// <param name="Icon">The name of its icon.</param>
/// <param name="Suffix">What it appends to the settings.</param>
public sealed record WidgetLink(string Text, string Icon, string Suffix)
{
    internal static WidgetLink Open { get; } = new("Open the full scenario", "arrow", "");

    internal static WidgetLink Edit { get; } = new("Edit this program", "arrow", "");

    internal static WidgetLink Permalink { get; } = new("Link to this order", "arrow", "#result");
}

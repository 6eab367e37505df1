namespace Interview.Playback.Drawing;

/// <summary>
/// A grid of cells that a search highlights. Positions are in cells, from the center of the rider's cell.
/// </summary>
/// <param name="Rider">Where the search begins.</param>
/// <param name="Drivers">The drivers that the search can find.</param>
/// <param name="Rings">The time when each ring of cells is searched, starting with the rider's cell.</param>
/// <param name="Scale">The size of a cell, in words.</param>
/// <param name="Result">The result text shown at the end.</param>
internal sealed record MapScene(
    MapScene.MapPin Rider,
    IReadOnlyList<MapScene.MapPin> Drivers,
    IReadOnlyList<double> Rings,
    string Scale,
    string Result) : StageScene
{
    public override string Kind => "map";

    /// <summary>A person on the map, visible from a given time on.</summary>
    internal sealed record MapPin(string Name, double X, double Y, double Seen = 0, string Note = "")
    {
        /// <summary>Whether this is the right driver for the ride, or one that the search has missed.</summary>
        public SceneStyle? Look { get; init; }
    }
}

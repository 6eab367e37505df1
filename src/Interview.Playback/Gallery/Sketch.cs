using System.Numerics;
using System.Xml.Linq;

namespace Interview.Playback.Gallery;

/// <summary>A small SVG picture in the stage's colors. It needs no script, so it's there at first paint.</summary>
internal sealed class Sketch
{
    public const int Width = 280;
    public const int Height = 150;

    public const string Dark = "#10162a";
    public const string Light = "#eef1fb";
    public const string Gray = "#6072ad";
    public const string Amber = "#ffd479";
    public const string Red = "#ff8e86";

    private const double TintOpacity = 0.2;

    private static readonly string[] Hues = ["#8fb4ff", "#c9a2ff", "#6fd3e3", "#efb0dc"];

    private readonly XElement _svg = CreateElement(
        "svg",
        ("viewBox", $"0 0 {Width} {Height}"),
        ("aria-hidden", true),
        ("text-anchor", "middle"),
        ("font-weight", 640),
        ("stroke-width", 1.6));

    public static string GetHue(int index) => Hues[index % Hues.Length];

    /// <summary>A point on an ellipse, clockwise from its top.</summary>
    public static Vector2 GetPoint(Vector2 center, Vector2 radii, double turns) =>
        center + (radii * new Vector2((float)Math.Sin(Math.Tau * turns), -(float)Math.Cos(Math.Tau * turns)));

    public void AddText(Vector2 center, string text, string color, int size = 14) => Add(
        "text", ("x", center.X), ("y", center.Y + (0.35f * size)), ("fill", color), ("font-size", size)).Add(text);

    public void AddLine(Vector2 from, Vector2 to, string color, int width = 2) =>
        AddPath($"M{Format(from)}L{Format(to)}", color, width);

    public void AddArrow(Vector2 from, Vector2 to, string color)
    {
        var back = 8 * Vector2.Normalize(from - to);
        var side = new Vector2(back.Y, -back.X) / 2;
        AddPath(
            $"M{Format(from)}L{Format(to)}M{Format(to + back + side)}L{Format(to)} {Format(to + back - side)}", color);
    }

    /// <summary>Adds a clockwise arc between two positions, in turns.</summary>
    public void AddArc(Vector2 center, int radius, double from, double to, string color, int width)
    {
        var start = Format(GetPoint(center, new(radius), from));
        var end = Format(GetPoint(center, new(radius), to));
        AddPath($"M{start}A{radius} {radius} 0 {(to - from > 0.5 ? 1 : 0)} 1 {end}", color, width);
    }

    public void AddPath(string data, string color, int width = 2) =>
        Add("path", ("d", data), ("fill", "none"), ("stroke", color), ("stroke-width", width));

    /// <summary>Adds a rounded box, which is a circle if it's square. Unless it's solid, it's only tinted.</summary>
    public void AddBox(Vector2 center, Vector2 size, string color, string text = "", bool isSolid = false)
    {
        var corner = center - (size / 2);
        var radius = size.X == size.Y ? size.X : Math.Min(size.Y / 4, 18);
        var box = Add(
            "rect", ("x", corner.X), ("y", corner.Y), ("width", size.X), ("height", size.Y), ("rx", radius),
            ("fill", color), ("stroke", color));
        box.SetAttributeValue("fill-opacity", isSolid ? null : TintOpacity);
        if (text.Length > 0)
        {
            AddText(center, text, isSolid ? Dark : Light);
        }
    }

    public override string ToString() => _svg.ToString(SaveOptions.DisableFormatting);

    private static string Format(Vector2 point) => $"{(int)Math.Round(point.X)} {(int)Math.Round(point.Y)}";

    /// <summary>Creates an element with an end tag, which HTML needs, and with coordinates in whole pixels.</summary>
    private static XElement CreateElement(string name, params (string Name, object Value)[] attributes) => new(
        name,
        attributes.Select(attribute =>
            new XAttribute(attribute.Name, attribute.Value is float pixels ? Math.Round(pixels) : attribute.Value)),
        "");

    private XElement Add(string name, params (string Name, object Value)[] attributes)
    {
        var element = CreateElement(name, attributes);
        _svg.Add(element);
        return element;
    }
}

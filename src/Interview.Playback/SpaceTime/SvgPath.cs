using System.Globalization;
using System.Text;
using Interview.Simulation.Traces;

namespace Interview.Playback.SpaceTime;

/// <summary>
/// Builds SVG path data. Shapes with the same style share one path, to keep pages and circuits small.
/// </summary>
internal sealed class SvgPath
{
    private readonly StringBuilder _data = new();

    /// <summary>Adds a line between two points.</summary>
    public SvgPath AddLine(Point from, Point to) => MoveTo(from).Add('L', to.X, to.Y);

    /// <summary>Adds a filled arrowhead, given its tip and two base corners.</summary>
    public SvgPath AddArrowhead(Point tip, Point left, Point right)
    {
        AddLine(tip, left).Add('L', right.X, right.Y);
        _data.Append('z');
        return this;
    }

    /// <summary>Adds a shape from relative path commands, starting at a point.</summary>
    public SvgPath AddShape(Point at, string relative)
    {
        MoveTo(at);
        _data.Append(relative);
        return this;
    }

    /// <summary>Adds a rectangle, given two opposite corners.</summary>
    public SvgPath AddRectangle(Point from, Point to)
    {
        MoveTo(from).Add('H', to.X).Add('V', to.Y).Add('H', from.X);
        _data.Append('z');
        return this;
    }

    /// <summary>The path data; empty where nothing was drawn.</summary>
    public override string ToString() => _data.ToString();

    private SvgPath MoveTo(Point point) => Add('M', point.X, point.Y);

    private SvgPath Add(char command, params ReadOnlySpan<double> numbers)
    {
        _data.Append(command);
        for (var i = 0; i < numbers.Length; i++)
        {
            if (i > 0)
            {
                _data.Append(' ');
            }

            _data.Append(CultureInfo.InvariantCulture, $"{numbers[i]:0.#}");
        }

        return this;
    }
}

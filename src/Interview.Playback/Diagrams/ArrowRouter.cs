using System.Drawing;

namespace Interview.Playback.Diagrams;

/// <summary>Routes each arrow along the tracks, avoiding parts, labels, and earlier arrows.</summary>
/// <param name="xs">The vertical lines that arrows may take.</param>
/// <param name="ys">The horizontal ones.</param>
/// <param name="boxes">The parts.</param>
internal sealed class ArrowRouter(int[] xs, int[] ys, IReadOnlyList<Rectangle> boxes)
{
    // The directions are indexes into Directions, in clockwise order.
    public const int Right = 0;
    public const int Down = 1;
    public const int Left = 2;
    public const int Up = 3;

    // Each cost is the length of detour, in pixels, that's worth taking to avoid it.
    private const int BendCost = 45;
    private const int CrossingCost = 220;
    private const int OffCenterCost = 14;

    private static readonly Size[] Directions = [new(1, 0), new(0, 1), new(-1, 0), new(0, -1)];

    /// <summary>For each track intersection, row by row, the index of the box that contains it, or -1.</summary>
    private readonly int[] _boxAt =
    [
        .. from y in ys from x in xs select boxes.ToList().FindIndex(box => box.Contains(x, y)),
    ];

    /// <summary>For each track intersection, one bit per direction whose adjacent segment is occupied.</summary>
    private readonly int[] _blockedDirections = new int[xs.Length * ys.Length];
    private readonly bool[] _hasArrow = new bool[xs.Length * ys.Length];

    public static bool IsHorizontal(int direction) => direction is Right or Left;

    /// <summary>The cheapest route from border to border, or null if there is none.</summary>
    /// <param name="from">The index of the box where it starts.</param>
    /// <param name="to">The index of the box where it ends.</param>
    /// <param name="mayLeave">Whether it may start in a direction, such as <see cref="Right"/>.</param>
    public ArrowRoute? FindRoute(int from, int to, Func<int, bool> mayLeave)
    {
        var queue = new PriorityQueue<PathNode, int>();
        var seen = new bool[_boxAt.Length * Directions.Length];
        foreach (var node in Enumerable.Range(0, _boxAt.Length).Where(node => _boxAt[node] == from))
        {
            foreach (var direction in Enumerable.Range(0, Directions.Length).Where(mayLeave))
            {
                EnqueueNeighbor(
                    queue, new PathNode(node, direction, GetOffsetCost(node, direction), null), direction, to);
            }
        }

        while (queue.TryDequeue(out var path, out _))
        {
            if (_boxAt[path.Node] == to)
            {
                return BuildRoute(path, boxes[from], boxes[to]);
            }

            var seenIndex = (path.Node * Directions.Length) + path.Direction;
            if (seen[seenIndex])
            {
                continue;
            }

            seen[seenIndex] = true;
            EnqueueNeighbor(queue, path, path.Direction, to);
            if (!_hasArrow[path.Node])
            {
                EnqueueNeighbor(queue, path, TurnClockwise(path.Direction), to);
                EnqueueNeighbor(queue, path, TurnCounterclockwise(path.Direction), to);
            }
        }

        return null;
    }

    /// <summary>Keeps later arrows off a route. They may still cross it.</summary>
    public void Reserve(ArrowRoute route)
    {
        foreach (var (node, direction) in route.Stretches)
        {
            BlockEdge(node, direction);
            _hasArrow[node] = true;
        }
    }

    /// <summary>Keeps later arrows out of an area.</summary>
    public void Avoid(Rectangle area)
    {
        for (var node = 0; node < _boxAt.Length; node++)
        {
            for (var direction = Right; direction <= Down; direction++)
            {
                if (FindNeighbor(node, direction) is { } next
                    && DiagramBounds.GetBox(GetPoint(node), GetPoint(next), margin: 2).IntersectsWith(area))
                {
                    BlockEdge(node, direction);
                }
            }
        }
    }

    private void EnqueueNeighbor(PriorityQueue<PathNode, int> queue, PathNode path, int direction, int to)
    {
        if (FindNeighbor(path.Node, direction) is not { } next || IsEdgeBlocked(path.Node, direction))
        {
            return;
        }

        var entersOtherBox = _boxAt[next] >= 0 && _boxAt[next] != to;
        if (entersOtherBox)
        {
            return;
        }

        var at = GetPoint(next);
        var cost = path.Cost + GetDistance(GetPoint(path.Node), at);
        if (direction != path.Direction)
        {
            cost += BendCost;
        }

        if (_boxAt[next] == to)
        {
            cost += GetOffsetCost(next, direction);
        }
        else if (_hasArrow[next])
        {
            cost += CrossingCost;
        }

        var goal = boxes[to];
        var nearest = new Point(Math.Clamp(at.X, goal.Left, goal.Right), Math.Clamp(at.Y, goal.Top, goal.Bottom));
        queue.Enqueue(new PathNode(next, direction, cost, path), cost + GetDistance(at, nearest));
    }

    private static int TurnClockwise(int direction) => (direction + 1) % Directions.Length;

    private static int Reverse(int direction) => (direction + 2) % Directions.Length;

    private static int TurnCounterclockwise(int direction) => (direction + 3) % Directions.Length;

    private static int GetDistance(Point first, Point other) =>
        Math.Abs(first.X - other.X) + Math.Abs(first.Y - other.Y);

    /// <summary>
    /// An arrow looks best in the middle of a side, so this cost offsets the extra distance to get there.
    /// </summary>
    private int GetOffsetCost(int node, int direction)
    {
        var box = boxes[_boxAt[node]];
        var at = GetPoint(node);
        var offset = IsHorizontal(direction)
            ? Math.Abs(box.Y + (box.Height / 2) - at.Y)
            : Math.Abs(box.X + (box.Width / 2) - at.X);
        return offset == 0 ? 0 : offset + OffCenterCost;
    }

    private ArrowRoute BuildRoute(PathNode end, Rectangle from, Rectangle to)
    {
        List<Point> corners = [GetBorderPoint(end, to, Reverse(end.Direction))];
        List<(int, int)> stretches = [];
        for (var path = end; path.Before is { } before; path = before)
        {
            stretches.Add((before.Node, path.Direction));
            if (before.Before is null)
            {
                corners.Insert(0, GetBorderPoint(before, from, path.Direction));
            }
            else if (before.Direction != path.Direction)
            {
                corners.Insert(0, GetPoint(before.Node));
            }
        }

        return new ArrowRoute(corners, stretches, end.Cost);
    }

    private Point GetBorderPoint(PathNode inside, Rectangle box, int side) => side switch
    {
        Right => GetPoint(inside.Node) with { X = box.Right },
        Down => GetPoint(inside.Node) with { Y = box.Bottom },
        Left => GetPoint(inside.Node) with { X = box.Left },
        _ => GetPoint(inside.Node) with { Y = box.Top },
    };

    private bool IsEdgeBlocked(int node, int direction) => (_blockedDirections[node] & (1 << direction)) != 0;

    private void BlockEdge(int node, int direction)
    {
        _blockedDirections[node] |= 1 << direction;
        _blockedDirections[FindNeighbor(node, direction)!.Value] |= 1 << Reverse(direction);
    }

    private int? FindNeighbor(int node, int direction)
    {
        var next = new Point(node % xs.Length, node / xs.Length) + Directions[direction];
        return new Rectangle(0, 0, xs.Length, ys.Length).Contains(next) ? (next.Y * xs.Length) + next.X : null;
    }

    private Point GetPoint(int node) => new(xs[node % xs.Length], ys[node / xs.Length]);

    private sealed record PathNode(int Node, int Direction, int Cost, PathNode? Before);
}

/// <summary>The path of an arrow.</summary>
/// <param name="Corners">Its start, its corners, and its end.</param>
/// <param name="Stretches">The pieces of track that it takes.</param>
/// <param name="Cost">Its length, with a surcharge for bends and crossings.</param>
internal sealed record ArrowRoute(List<Point> Corners, List<(int Node, int Direction)> Stretches, int Cost);

using System.Drawing;
using Interview.Questions.Mocks;

namespace Interview.Playback.Diagrams;

/// <summary>Assigns each part of a diagram to a grid cell.</summary>
/// <remarks>
/// The parts start in layers, by their distance from where requests begin. A screen has room for few layers, so the
/// layers are folded into its columns, and parts trade cells until arrows are short and don't cross (simulated
/// annealing). The same diagram and seed always give the same cells.
/// </remarks>
public sealed class GridPlacer
{
    private const int SwapCount = 2400;
    private const int MinCells = 12;
    private const int NoPart = -1;
    private const int CrossingCost = 3;
    private const double FinalTemperature = 0.3;
    private const double TemperatureDrop = 2.7;

    private readonly MockDiagram _diagram;
    private readonly bool _isWide;
    private readonly int _columns;
    private readonly bool[] _isLabeled;
    private readonly Point[] _cellByPart;
    private readonly int[] _partByCell;
    private uint _randomState;

    private GridPlacer(MockDiagram diagram, DiagramViewport screen, int seed)
    {
        _diagram = diagram;
        _isWide = screen.IsWide;
        _columns = screen.Columns;
        _randomState = (uint)seed;
        _isLabeled = [.. diagram.Arrows.Select(arrow => DiagramTextMetrics.MeasureWidest(arrow.Mentions) > 0)];
        _cellByPart = new Point[diagram.Parts.Length];

        // Every third try has two spare cells, even if that takes one more row.
        var spareCells = seed % 3 == 2 ? 2 : 0;
        var rows = (diagram.Parts.Length + spareCells + screen.Columns - 1) / screen.Columns;
        _partByCell = [.. Enumerable.Repeat(NoPart, Math.Max(rows * screen.Columns, MinCells))];
        foreach (var (cell, part) in SortByLayer(diagram).Index())
        {
            Assign(part, cell);
        }
    }

    /// <summary>The column and row of each part, and the placement's cost. No column or row is empty.</summary>
    public static (Point[] Cells, double Cost) Place(MockDiagram diagram, DiagramViewport screen, int seed)
    {
        var (cells, cost) = new GridPlacer(diagram, screen, seed).Improve();
        var columns = cells.Select(cell => cell.X).Distinct().Order().ToList();
        var startsInLastColumn = columns.Count > 1 && cells[0].X == columns[^1];
        if (startsInLastColumn)
        {
            columns.Reverse();
        }

        var rows = cells.Select(cell => cell.Y).Distinct().Order().ToList();
        return ([.. cells.Select(cell => new Point(columns.IndexOf(cell.X), rows.IndexOf(cell.Y)))], cost);
    }

    private static List<int> SortByLayer(MockDiagram diagram)
    {
        // This is a breadth-first search from the parts that no arrow points to.
        var parts = Enumerable.Range(0, diagram.Parts.Length).ToArray();
        var order = parts.Where(part => diagram.Arrows.All(arrow => arrow.To != part)).ToList();
        for (var i = 0; i < parts.Length; i++)
        {
            if (i == order.Count)
            {
                order.Add(parts.Except(order).First());
            }

            var next = diagram.Arrows.Where(arrow => arrow.From == order[i]).Select(arrow => arrow.To);
            order.AddRange([.. next.Except(order)]);
        }

        return order;
    }

    private (Point[] Cells, double Cost) Improve()
    {
        var cost = ComputeCost(double.MaxValue);
        var best = (Cells: _cellByPart.ToArray(), Cost: cost);
        for (var trade = 0; trade < SwapCount; trade++)
        {
            var first = GetIndex(_cellByPart[GetRandom(_cellByPart.Length)]);
            var other = GetRandom(_partByCell.Length);
            Swap(first, other);

            // A swap may raise the cost by a random amount, which shrinks as the temperature falls.
            var temperature = FinalTemperature + (TemperatureDrop * (SwapCount - trade) / SwapCount);
            var limit = cost - (temperature * Math.Log((GetRandom(1000) + 1) / 1000.0));
            var newCost = ComputeCost(limit);
            if (newCost > limit)
            {
                Swap(first, other);
                continue;
            }

            cost = newCost;
            if (cost < best.Cost)
            {
                best = (_cellByPart.ToArray(), cost);
            }
        }

        return best;
    }

    /// <summary>The placement's cost. Most swaps are bad, so it stops early once the cost exceeds the limit.</summary>
    private double ComputeCost(double limit)
    {
        var cost = 0.0;
        for (var i = 0; i < _cellByPart.Length; i++)
        {
            cost += ComputePositionCost(i);
        }

        for (var i = 0; i < _isLabeled.Length && cost <= limit; i++)
        {
            cost += ComputeArrowCost(i);
        }

        for (var i = 0; i < _isLabeled.Length && cost <= limit; i++)
        {
            var arrow = _diagram.Arrows[i];
            cost += CrossingCost * CountCrossings(_cellByPart[arrow.From], _cellByPart[arrow.To]);
        }

        return cost;
    }

    private double ComputePositionCost(int part)
    {
        // People read from the top left, so requests begin there.
        var cell = _cellByPart[part];
        var along = _isWide ? cell.X : cell.Y;
        var across = _isWide ? cell.Y : cell.X;
        var cost = 0.0;
        if (_diagram.Parts[part].Shape == PartShape.Client)
        {
            cost += 1.1 * along;
        }

        if (part == 0)
        {
            cost += (1.5 * along) + (0.6 * across);
        }

        return cost + (0.08 * cell.Y);
    }

    private double ComputeArrowCost(int index)
    {
        var from = _cellByPart[_diagram.Arrows[index].From];
        var to = _cellByPart[_diagram.Arrows[index].To];
        var right = to.X - from.X;
        var down = to.Y - from.Y;
        var length = Math.Abs(right) + Math.Abs(down);
        var cost = ComputeBackwardCost(right, down);
        if (length == 1)
        {
            // Between two neighbors in a row, a phone has no room for a label.
            if (down == 0 && _isLabeled[index] && !_isWide)
            {
                cost += 4.5;
            }

            return cost;
        }

        cost += 1.6 * (length - 1);
        var isStraight = right == 0 || down == 0;
        var isClear = IsClear(from, new Point(to.X, from.Y), to) || IsClear(from, new Point(from.X, to.Y), to);
        cost += (isStraight, isClear) switch
        {
            (true, true) => 0,
            (true, false) => 4.5,
            (false, true) => 0.4,
            (false, false) => 2,
        };
        if (_isLabeled[index] && !isClear)
        {
            cost += 1.5;
        }

        return cost;
    }

    /// <summary>An arrow that points left or up costs more if that's against the viewport's flow of requests.</summary>
    private double ComputeBackwardCost(int right, int down)
    {
        var cost = 0.0;
        if (right < 0)
        {
            cost += _isWide ? 0.8 : 0.2;
        }

        if (down < 0)
        {
            cost += _isWide ? 0.2 : 0.8;
        }

        return cost;
    }

    private int CountCrossings(Point from, Point to)
    {
        var areNeighbors = Math.Abs(to.X - from.X) + Math.Abs(to.Y - from.Y) == 1;
        if (areNeighbors)
        {
            return 0;
        }

        var count = 0;
        for (var i = 0; i < _isLabeled.Length; i++)
        {
            var start = _cellByPart[_diagram.Arrows[i].From];
            var end = _cellByPart[_diagram.Arrows[i].To];
            var isCrossed = ComputeSide(from, to, start) * ComputeSide(from, to, end) < 0
                && ComputeSide(start, end, from) * ComputeSide(start, end, to) < 0;
            if (isCrossed)
            {
                count++;
            }
        }

        return count;
    }

    /// <summary>The cross product, whose sign says on which side of a line a point is.</summary>
    private static int ComputeSide(Point from, Point to, Point point) =>
        ((to.X - from.X) * (point.Y - from.Y)) - ((to.Y - from.Y) * (point.X - from.X));

    /// <summary>Whether no part is in the way from one cell around a corner to another.</summary>
    private bool IsClear(Point from, Point corner, Point to)
    {
        for (var at = from; at != to;)
        {
            if (at != from && _partByCell[GetIndex(at)] >= 0)
            {
                return false;
            }

            if (at == corner)
            {
                corner = to;
            }

            at.Offset(Math.Sign(corner.X - at.X), Math.Sign(corner.Y - at.Y));
        }

        return true;
    }

    private int GetIndex(Point cell) => (cell.Y * _columns) + cell.X;

    private void Swap(int first, int other)
    {
        var part = _partByCell[first];
        Assign(_partByCell[other], first);
        Assign(part, other);
    }

    private void Assign(int part, int cell)
    {
        _partByCell[cell] = part;
        if (part >= 0)
        {
            _cellByPart[part] = new Point(cell % _columns, cell / _columns);
        }
    }

    private int GetRandom(int below)
    {
        // This is a linear congruential generator. Its low bits are the least random, so they're dropped.
        _randomState = unchecked((_randomState * 1664525) + 1013904223);
        return (int)((_randomState >> 12) % below);
    }
}

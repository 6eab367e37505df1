using Interview.Mocks.Designs;
using Interview.Mocks.Whiteboards;
using Interview.Playback.Diagrams;
using Interview.Simulation.Designs;

namespace Interview.Web.Library.Designs;

/// <summary>A whiteboard to paint, with a state and a note for some of its boxes.</summary>
public sealed record BoardPicture
{
    private const double PanelWidth = 760;
    private const double PanelHeight = 340;
    private const double PhoneWidth = 360;
    private const double MinScale = 0.72;
    private const double LineHeight = 18;
    private const int MaxBoxesInFourColumns = 12;

    private static readonly DiagramViewport Phone = new(Columns: 3, PartWidth: 130, ColumnGap: 22, RowGap: 48);
    private static readonly DiagramViewport Panel = new(Columns: 4, PartWidth: 150, ColumnGap: 36, RowGap: 42);

    internal BoardPicture(Whiteboard board)
    {
        Board = board;
    }

    internal Whiteboard Board { get; init; }

    /// <summary>The screens that show it: "wide", "narrow", or null for all.</summary>
    internal string? Screen { get; init; }

    internal Func<string, string?> GetState { get; init; } = _ => null;

    internal Func<string, string?> GetNote { get; init; } = _ => null;

    /// <summary>Lays a board out for a panel and for a phone. It's rearranged only where it'd be illegible.</summary>
    internal static BoardPicture[] Fit(Whiteboard board)
    {
        if (board.Boxes.IsEmpty)
        {
            return board.Area is null ? [] : [new(board)];
        }

        var wide = board;
        if (GetScale(board) < MinScale)
        {
            var screen = board.Boxes.Length > MaxBoxesInFourColumns ? Panel with { Columns = 5 } : Panel;
            wide = new[] { board, DesignLayout.Rearrange(board, screen) }.MaxBy(GetScale)!;
        }

        var narrow = PhoneWidth / board.Area!.Width < MinScale ? DesignLayout.Rearrange(board, Phone) : board;
        return [new(wide) { Screen = "wide" }, new(narrow) { Screen = "narrow" }];
    }

    /// <summary>Marks a request's path and its fault, and notes what we read each box as.</summary>
    internal BoardPicture Show(DrawingRun run, FlowResult result)
    {
        var picture = this with
        {
            GetState = id => FindState(run.Model.Design.Resolve(id), result),
            GetNote = id => FindNote(run.Model.Design.Find(id)!, result),
        };
        var boxes = Board.Boxes.Select(box => picture.GetNote(box.Id) is null ? box : AddLine(box));
        return picture with { Board = Board.WithBoxes(boxes) };
    }

    private static double GetScale(Whiteboard board) =>
        Math.Min(PanelWidth / board.Area!.Width, PanelHeight / board.Area.Height);

    private static string? FindState(DesignBox box, FlowResult result)
    {
        if (box == result.Fault?.Box)
        {
            return "failed";
        }

        if (box.Id == result.AsksAboutShards?.Id)
        {
            return "marked";
        }

        return result is { IsUntested: false, Path: { } path } && path.Stops.Contains(box) ? "passed" : null;
    }

    private static string? FindNote(DesignBox box, FlowResult result)
    {
        if (box == result.Fault?.Box)
        {
            return result.FaultNote;
        }

        var kind = box.Kind == BoxKind.Other ? "not judged" : DesignText.GetName(box.Kind);
        return box.Kind == BoxKind.Client || box.Name.Contains(kind, StringComparison.OrdinalIgnoreCase) ? null : kind;
    }

    /// <summary>Adds an empty line for a note, and makes the box taller if it has to.</summary>
    private static BoardLabel AddLine(BoardLabel box)
    {
        var room = BoardShapes.GetLabelArea(box.Area, box.Shape).Height;
        var growth = Math.Max(0, ((box.Lines.Length + 1.5) * LineHeight) - room);
        return box with
        {
            Area = box.Area with { Y = box.Area.Y - (growth / 2), Height = box.Area.Height + growth },
            Lines =
            [
                .. box.Lines.Select(line => (line.Text, line.Y - (LineHeight / 2))),
                ("", box.Lines[^1].Y + (LineHeight / 2)),
            ],
        };
    }
}

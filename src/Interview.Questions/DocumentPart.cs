using System.Collections.Immutable;
using Interview.Simulation.Traces;

namespace Interview.Questions;

/// <summary>A part of a page of text.</summary>
public closed record DocumentPart
{
    /// <summary>The plain text, for search.</summary>
    public abstract string Plain { get; }
}

/// <summary>Text, up to the next figure or the end.</summary>
/// <param name="Text">The text.</param>
public sealed record TextPart(RichText Text) : DocumentPart
{
    /// <inheritdoc/>
    public override string Plain => Text.Plain;
}

/// <summary>A concurrent program, which the race widget draws.</summary>
public sealed record RacePart(string Program) : DocumentPart
{
    public override string Plain => "";
}

/// <summary>One of the app's own SVG drawings.</summary>
public sealed record DrawingPart(string Path, string Caption) : DocumentPart
{
    public override string Plain => Caption;
}

/// <summary>An embedded scenario run.</summary>
/// <param name="Link">The scenario with its values, such as <c>quorum?n=3&amp;w=2</c>.</param>
/// <param name="Caption">The figure's caption.</param>
public sealed record FigurePart(string Link, string Caption) : DocumentPart
{
    /// <inheritdoc/>
    public override string Plain => Caption;
}

/// <summary>A sequence diagram.</summary>
/// <param name="Trace">The messages and events. Receive events have no text.</param>
public sealed record SequencePart(Trace Trace) : DocumentPart
{
    /// <summary>The diagram's text alternative: one sentence per message or event, in order.</summary>
    public IEnumerable<string> Sentences
    {
        get
        {
            foreach (var (index, traceEvent) in Trace.Events.Index().Where(entry => entry.Item.Text.Length > 0))
            {
                var lanes = Trace.Lanes[traceEvent.Lane].Id;
                var arrival = Trace.Events.FirstOrDefault(other => other.Cause == index);
                if (arrival is not null)
                {
                    lanes += $" to {Trace.Lanes[arrival.Lane].Id}";
                }

                yield return $"{lanes}: {traceEvent.Text}";
            }
        }
    }

    /// <inheritdoc/>
    public override string Plain => string.Join('\n', Sentences);
}

/// <summary>A flow diagram of boxes connected by arrows.</summary>
/// <param name="Paths">The paths through the boxes.</param>
public sealed record FlowPart(ImmutableArray<FlowPath> Paths) : DocumentPart
{
    /// <inheritdoc/>
    public override string Plain =>
        string.Join('\n', Paths.Select(path => $"{string.Join(", ", path.Boxes)}: {path.Words}"));
}

/// <summary>A path through a flow diagram.</summary>
/// <param name="Boxes">The names of the boxes, at least two.</param>
/// <param name="Words">The path's label. May be empty.</param>
public sealed record FlowPath(ImmutableArray<string> Boxes, string Words);

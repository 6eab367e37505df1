using System.Collections.Immutable;
using Interview.Data.Hiring.Sets;
using Interview.Questions;

namespace Interview.Web.Hiring.Sets.Workspace;

/// <summary>A question or a draw, as the set's list shows it.</summary>
/// <param name="Section">The index of its section.</param>
/// <param name="Index">Its index in that section.</param>
/// <param name="Number">The one-based number of its first question in the set.</param>
public sealed record SetRow(int Section, int Index, int Number, SetPart Part)
{
    /// <summary>Null for a draw, and for a question that the team no longer has.</summary>
    public Question? Question { get; init; }

    /// <summary>The questions that a draw picks from.</summary>
    public ImmutableArray<Question> Pool { get; init; } = [];

    public string Title { get; init; } = "";

    public string Detail { get; init; } = "";

    public string Topic { get; init; } = "";

    public bool IsPublic { get; init; }

    /// <summary>The points for each of its questions.</summary>
    public double Points { get; init; }

    /// <summary>The estimated minutes for each of its questions.</summary>
    public double Minutes { get; init; }

    /// <summary>What keeps the team from inviting, in a few words.</summary>
    public string? Problem { get; init; }

    /// <summary>The number of questions that a candidate gets from it.</summary>
    public int Count => Part is DrawnPart draw ? draw.Count : 1;

    public string NumberText => Count > 1 ? $"{Number}–{Number + Count - 1}" : $"{Number}";

    /// <summary>Identifies the row across edits. A draw has only its position.</summary>
    public string Key => Part is FixedPart part ? part.Question : $"draw-{Section}-{Index}";
}

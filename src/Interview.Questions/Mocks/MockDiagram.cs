using System.Collections.Immutable;

namespace Interview.Questions.Mocks;

/// <summary>A mock interview's architecture diagram, revealed step by step. It has no layout data.</summary>
/// <param name="Parts">The boxes, in the order in which they appear.</param>
/// <param name="Arrows">The arrows, in the order in which they appear.</param>
/// <param name="Steps">The steps that reveal the diagram.</param>
public sealed record MockDiagram(
    ImmutableArray<DiagramPart> Parts, ImmutableArray<DiagramArrow> Arrows, ImmutableArray<DiagramStep> Steps);

/// <summary>The kind of a diagram component, which determines its shape.</summary>
public enum PartShape
{
    /// <summary>A compute service.</summary>
    Service,

    /// <summary>A person or a device, where requests begin.</summary>
    Client,

    /// <summary>A data store.</summary>
    Database,

    /// <summary>A queue or a log.</summary>
    Queue,

    /// <summary>A cache or a CDN.</summary>
    Cache,

    /// <summary>A third-party system.</summary>
    External,
}

/// <summary>A box of a diagram.</summary>
/// <param name="Name">Its name, which no other part has.</param>
/// <param name="Shape">The kind of component.</param>
/// <param name="Mentions">The steps that mention the element, in order. It's visible from the first of them.</param>
public sealed record DiagramPart(string Name, PartShape Shape, ImmutableArray<DiagramMention> Mentions);

/// <summary>An arrow of a diagram.</summary>
/// <param name="From">The index of the part where it starts.</param>
/// <param name="To">The index of the part that it points at.</param>
/// <param name="IsDashed">Whether the call is asynchronous.</param>
/// <param name="IsTwoWay">Whether it points at both parts.</param>
/// <param name="Mentions">The steps that mention the element, in order. It's visible from the first of them.</param>
public sealed record DiagramArrow(
    int From, int To, bool IsDashed, bool IsTwoWay, ImmutableArray<DiagramMention> Mentions);

/// <summary>The label and state of a part or arrow in one step.</summary>
/// <param name="Step">The index of the step.</param>
/// <param name="Words">The note or label from this step on; empty if it stays as it was.</param>
/// <param name="IsBroken">Whether the element fails in this step. If so, the label applies to this step only.</param>
public sealed record DiagramMention(int Step, string Words, bool IsBroken);

/// <summary>A step in which a diagram grows.</summary>
/// <param name="Stage">The index of the stage that it belongs to.</param>
/// <param name="Item">Which question or list item of the stage it goes with, from 1; 0 for the stage's start.</param>
/// <param name="Title">What it shows.</param>
/// <param name="Sentences">The step's text alternative.</param>
public sealed record DiagramStep(int Stage, int Item, string Title, ImmutableArray<string> Sentences);

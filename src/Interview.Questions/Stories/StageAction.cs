using System.Collections.Immutable;

namespace Interview.Questions.Stories;

/// <summary>A visual change in a story's animated diagram.</summary>
public closed record StageAction;

/// <summary>An action that sends a message. Multiple senders or receivers mean simultaneous messages.</summary>
/// <param name="From">Who sends it.</param>
/// <param name="To">Who gets it.</param>
/// <param name="Text">What it says.</param>
/// <param name="IsLost">Whether it is lost on the way.</param>
public sealed record MessageTravels(
    ImmutableArray<string> From, ImmutableArray<string> To, string Text, bool IsLost) : StageAction;

/// <summary>An action that changes the text displayed on a node.</summary>
/// <param name="Text">What it shows; empty for nothing.</param>
/// <param name="IsWrong">Whether to highlight this as an error.</param>
public sealed record NodeShows(string Node, string Text, bool IsWrong) : StageAction;

/// <summary>An action that changes a node's role.</summary>
/// <param name="Role">The role.</param>
public sealed record NodeBecomes(string Node, string Role) : StageAction;

/// <summary>An action that stops or restarts a node.</summary>
/// <param name="IsUp">Whether it runs from now on.</param>
public sealed record NodeRuns(string Node, bool IsUp) : StageAction;

/// <summary>An action that partitions or heals the network.</summary>
/// <param name="Groups">The groups of connected nodes. One group or none means no partition.</param>
public sealed record NetworkSplits(ImmutableArray<ImmutableArray<string>> Groups) : StageAction;

/// <summary>An outline is drawn around some nodes, such as a quorum.</summary>
/// <param name="Name">What it's called; it replaces an earlier one of that name.</param>
/// <param name="Members">The enclosed nodes, or none to remove the outline.</param>
internal sealed record NodesOutlined(string Name, ImmutableArray<string> Members) : StageAction;

/// <summary>An action that draws a persistent arrow between nodes, such as a wait-for edge.</summary>
/// <param name="Node">Where it begins.</param>
/// <param name="Target">Where it points.</param>
/// <param name="Label">The label, or empty to remove the arrow.</param>
/// <param name="IsWrong">Whether to highlight this as an error.</param>
public sealed record NodePoints(string Node, string Target, string Label, bool IsWrong) : StageAction;

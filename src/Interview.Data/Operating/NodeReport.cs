namespace Interview.Data.Operating;

/// <summary>The latest that a node has said about itself.</summary>
/// <param name="Id">New with each start.</param>
/// <param name="Name">Its machine and port.</param>
/// <param name="Age">How long ago that was, by the database's clock.</param>
/// <param name="Figures">What it said.</param>
public sealed record NodeReport(Guid Id, string Name, TimeSpan Age, string Figures);

namespace Interview.Data.Operating;

/// <summary>A node's latest status report.</summary>
/// <param name="Id">The node's ID, regenerated at each startup.</param>
/// <param name="Name">The node's machine name and port.</param>
/// <param name="Age">The report's age, by the database's clock.</param>
/// <param name="Figures">The reported metrics, as JSON.</param>
public sealed record NodeReport(Guid Id, string Name, TimeSpan Age, string Figures);

using Interview.Data.Model;

namespace Interview.Data.Upgrades;

/// <summary>Converts data that earlier releases stored into the form that the rest of the app reads.</summary>
/// <remarks>
/// A step is recorded after it returns, so one that's interrupted runs again at the next start. It has to commit each
/// conversion whole, and skip what's already converted. Its constructor can ask for any service.
/// </remarks>
internal interface IUpgradeStep
{
    /// <summary>Converts whatever is still in its old form.</summary>
    /// <param name="db">A context with this release's schema. No other node is upgrading.</param>
    Task Run(InterviewDb db, CancellationToken cancel);
}

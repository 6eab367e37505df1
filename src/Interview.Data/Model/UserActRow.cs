using Interview.Data.Accounts;

namespace Interview.Data.Model;

/// <summary>Something that was done to an account. It outlives the account, and holds only IDs.</summary>
internal sealed class UserActRow
{
    /// <summary>In the order in which things were done.</summary>
    public required Guid Id { get; init; }

    public required DateTimeOffset At { get; init; }

    /// <summary>The account that did it; null for a command on the server.</summary>
    public required Guid? By { get; init; }

    /// <summary>The account that it was done to.</summary>
    public required Guid Subject { get; init; }

    public required UserAct Act { get; init; }
}

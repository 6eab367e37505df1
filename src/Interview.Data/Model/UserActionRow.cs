using System.ComponentModel.DataAnnotations.Schema;
using Interview.Data.Accounts;

namespace Interview.Data.Model;

/// <summary>An entry in an account's audit log. It outlives the account and contains only IDs.</summary>
[Table("user_acts")]
internal sealed class UserActionRow
{
    /// <summary>A time-ordered ID.</summary>
    public required Guid Id { get; init; }

    public required DateTimeOffset At { get; init; }

    /// <summary>The account that performed the action, or null for a command run on the server.</summary>
    public required Guid? By { get; init; }

    /// <summary>The target account.</summary>
    public required Guid Subject { get; init; }

    [Column("act")]
    public required UserAction Action { get; init; }
}

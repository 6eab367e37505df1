using Interview.Data.Teams.Items;

namespace Interview.Data.Model;

/// <summary>Something that happened to a question of an organization, or to a question set.</summary>
internal sealed class ItemEventRow
{
    public required Guid ItemId { get; init; }

    /// <summary>In the order in which it happened.</summary>
    public required Guid Id { get; init; }

    public required Guid OrganizationId { get; init; }

    public required DateTimeOffset At { get; init; }

    /// <summary>The member's id.</summary>
    public required Guid By { get; init; }

    public required ItemStep Step { get; init; }

    /// <summary>Which text it is about.</summary>
    public required string ContentHash { get; init; }

    /// <summary>What the member says to it; may be empty.</summary>
    public required string Comment { get; init; }
}

namespace Interview.Web.Features.Teams.Sets;

/// <summary>Where the focus has to go in a list whose rows were moved; its rows share it.</summary>
public sealed class FollowedRow
{
    /// <summary>The place of the row, from 0; null once the focus is there.</summary>
    internal int? Place { get; set; }

    /// <summary>Which button: 1 moves down, -1 moves up, and 0 removes.</summary>
    internal int Step { get; set; }
}

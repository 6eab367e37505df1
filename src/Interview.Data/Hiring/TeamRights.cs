using Interview.Data.Hiring.Api;

namespace Interview.Data.Hiring;

/// <summary>The single definition of which rights each role and API key has.</summary>
public static class TeamRights
{
    /// <summary>Determines whether a role grants a right.</summary>
    public static bool Allows(this TeamRole role, TeamRight right) => right switch
    {
        TeamRight.Read => true,
        TeamRight.Review => role is TeamRole.Reviewer or TeamRole.Curator or TeamRole.Owner,
        TeamRight.Curate => role is TeamRole.Curator or TeamRole.Owner,
        TeamRight.Manage => role is TeamRole.Owner,
        _ => false,
    };

    /// <summary>Returns the right that a member loses with any demotion.</summary>
    public static TeamRight GetHighestRight(this TeamRole role) =>
        Enum.GetValues<TeamRight>().Last(right => role.Allows(right));

    /// <summary>
    /// Returns the least privileged role that gives an API key a right, or null if its scopes don't allow it.
    /// </summary>
    internal static TeamRole? RoleFor(this ApiScopes scopes, TeamRight right) => right switch
    {
        TeamRight.Read => TeamRole.Viewer,
        TeamRight.Curate when scopes.HasFlag(ApiScopes.ManageCandidates) => TeamRole.Curator,
        _ => null,
    };
}

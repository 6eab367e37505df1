using System.Collections.Immutable;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;

namespace Interview.Web.Accounts.Access;

/// <summary>The team rights that a circuit's components require. See <see cref="RequireTeamRight"/>.</summary>
internal sealed class CircuitTeamAccess
{
    // Components change it on the renderer's thread, while the hub reads it.
    private volatile ImmutableList<RequireTeamRight> _requirements = [];

    public void Add(RequireTeamRight requirement) => _requirements = _requirements.Add(requirement);

    public void Remove(RequireTeamRight requirement) => _requirements = _requirements.Remove(requirement);

    /// <summary>
    /// Determines whether the user has every required right. The result isn't cached, so a removal on any node takes
    /// effect immediately.
    /// </summary>
    public async ValueTask<bool> IsGranted(Guid? userId, TeamStore teams)
    {
        if (_requirements.IsEmpty)
        {
            return true;
        }

        var memberships = await teams.ListForUser(userId ?? Guid.Empty);
        return _requirements.TrueForAll(
            required => memberships.Any(team => team.Id == required.TeamId && team.Role.Allows(required.Right)));
    }
}

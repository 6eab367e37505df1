using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Web.Shared;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Hiring.Members;

/// <summary>The endpoints for managing members and the ways to join.</summary>
internal static class MemberEndpoints
{
    public static void MapMembers(this IEndpointRouteBuilder team)
    {
        team.MapPost("/members/{member:guid}/role", ChangeRole);
        team.MapPost("/members/{member:guid}/assessments", GrantAssessments);
        team.MapPost("/members/{member:guid}/remove", Remove);
        team.MapPost("/members/{member:guid}/leftovers/withdraw", WithdrawOrphanedGrants);
        team.MapPost("/members/{member:guid}/leftovers/keep", KeepOrphanedGrants);
        team.MapPost("/members/invitations/{invitation:guid}/withdraw", WithdrawInvitation);
        team.MapPost("/members/rules", SetRule);
        team.MapPost("/members/rules/{rule:guid}/remove", RemoveRule);
    }

    private static async Task<IResult> ChangeRole(
        Guid teamId, Guid member, [FromForm] string? role, TeamStore teams, HttpContext context)
    {
        if (FormText.ParseEnum<TeamRole>(role) is not { } chosen)
        {
            return TypedResults.NotFound();
        }

        var result = await teams.ChangeRole(context.GetMemberId(), teamId, member, chosen);
        return result.RedirectOrNotFound($"/teams/{teamId}/members");
    }

    private static async Task<IResult> GrantAssessments(
        Guid teamId,
        Guid member,
        [FromForm] string? all,
        [FromForm] Guid[]? assessment,
        ViewerAccess access,
        HttpContext context)
    {
        var selected = assessment ?? [];
        var result = await access.SetAssessments(
            context.GetMemberId(), teamId, member, all == "on" ? null : selected);
        return result.RedirectOrNotFound($"/teams/{teamId}/members");
    }

    private static async Task<IResult> Remove(
        Guid teamId, Guid member, TeamStore teams, HttpContext context)
    {
        var user = context.GetMemberId();
        var result = await teams.Remove(user, teamId, member);
        return result.RedirectOrNotFound(member == user ? "/teams" : $"/teams/{teamId}/members");
    }

    private static async Task<IResult> WithdrawOrphanedGrants(
        Guid teamId, Guid member, OrphanedGrants grants, HttpContext context)
    {
        var result = await grants.Withdraw(context.GetMemberId(), teamId, member);
        return result.RedirectOrNotFound($"/teams/{teamId}/members");
    }

    private static async Task<IResult> KeepOrphanedGrants(
        Guid teamId, Guid member, OrphanedGrants grants, HttpContext context)
    {
        var result = await grants.Keep(context.GetMemberId(), teamId, member);
        return result.RedirectOrNotFound($"/teams/{teamId}/members");
    }

    private static async Task<IResult> WithdrawInvitation(
        Guid teamId, Guid invitation, TeamStore teams, HttpContext context)
    {
        var result = await teams.Withdraw(context.GetMemberId(), teamId, invitation);
        return result.RedirectOrNotFound($"/teams/{teamId}/members");
    }

    private static async Task<IResult> SetRule(
        Guid teamId,
        [FromForm] string? provider,
        [FromForm] string? domain,
        [FromForm] string? role,
        JoinRules rules,
        HttpContext context)
    {
        var company = new CompanySignIn(provider ?? "", domain ?? "");
        if (FormText.ParseEnum<TeamRole>(role) is not { } chosen)
        {
            return TypedResults.NotFound();
        }

        var result = await rules.Set(context.GetMemberId(), teamId, company, chosen);
        return result.RedirectOrNotFound($"/teams/{teamId}/members");
    }

    private static async Task<IResult> RemoveRule(
        Guid teamId, Guid rule, JoinRules rules, HttpContext context)
    {
        var result = await rules.Remove(context.GetMemberId(), teamId, rule);
        return result.RedirectOrNotFound($"/teams/{teamId}/members");
    }
}

using Interview.Data.Teams;
using Interview.Data.Teams.Members;
using Interview.Web.Shared;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Hiring.Members;

/// <summary>The endpoints for managing members and the ways to join.</summary>
/// <remarks>The unused form parameters make ASP.NET Core validate the antiforgery token.</remarks>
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
        Guid organization, Guid member, [FromForm] string? role, Organizations organizations, HttpContext context)
    {
        if (FormText.ParseEnum<TeamRole>(role) is not { } chosen)
        {
            return TypedResults.NotFound();
        }

        var outcome = await organizations.ChangeRole(context.GetMemberId(), organization, member, chosen);
        return outcome.RedirectOrNotFound($"/teams/{organization}/members");
    }

    private static async Task<IResult> GrantAssessments(
        Guid organization,
        Guid member,
        [FromForm] string? all,
        [FromForm] Guid[]? assessment,
        ViewerAccess access,
        HttpContext context)
    {
        var selected = assessment ?? [];
        var outcome = await access.SetAssessments(
            context.GetMemberId(), organization, member, all == "on" ? null : selected);
        return outcome.RedirectOrNotFound($"/teams/{organization}/members");
    }

    private static async Task<IResult> Remove(
        Guid organization, Guid member, [FromForm] string? _, Organizations organizations, HttpContext context)
    {
        var user = context.GetMemberId();
        var outcome = await organizations.Remove(user, organization, member);
        return outcome.RedirectOrNotFound(member == user ? "/teams" : $"/teams/{organization}/members");
    }

    private static async Task<IResult> WithdrawOrphanedGrants(
        Guid organization, Guid member, [FromForm] string? _, OrphanedGrants grants, HttpContext context)
    {
        var outcome = await grants.Withdraw(context.GetMemberId(), organization, member);
        return outcome.RedirectOrNotFound($"/teams/{organization}/members");
    }

    private static async Task<IResult> KeepOrphanedGrants(
        Guid organization, Guid member, [FromForm] string? _, OrphanedGrants grants, HttpContext context)
    {
        var outcome = await grants.Keep(context.GetMemberId(), organization, member);
        return outcome.RedirectOrNotFound($"/teams/{organization}/members");
    }

    private static async Task<IResult> WithdrawInvitation(
        Guid organization, Guid invitation, [FromForm] string? _, Organizations organizations, HttpContext context)
    {
        var outcome = await organizations.Withdraw(context.GetMemberId(), organization, invitation);
        return outcome.RedirectOrNotFound($"/teams/{organization}/members");
    }

    private static async Task<IResult> SetRule(
        Guid organization,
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

        var outcome = await rules.Set(context.GetMemberId(), organization, company, chosen);
        return outcome.RedirectOrNotFound($"/teams/{organization}/members");
    }

    private static async Task<IResult> RemoveRule(
        Guid organization, Guid rule, [FromForm] string? _, JoinRules rules, HttpContext context)
    {
        var outcome = await rules.Remove(context.GetMemberId(), organization, rule);
        return outcome.RedirectOrNotFound($"/teams/{organization}/members");
    }
}

using Interview.Web.Shared.Visitors;

namespace Interview.Web.Hiring;

internal static class MemberExtensions
{
    /// <summary>The current user's ID. Only users with an account get as far as a team's pages.</summary>
    public static Guid GetMemberId(this HttpContext context) => context.User.GetVisitorId()!.Value;
}

using Interview.Data.Partners;
using Interview.Mocks.Sessions;
using Interview.Practice.Partners;
using Interview.Web.Interviews.Partners.Meeting;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Interviews.Partners.Finding;

/// <summary>The heartbeat that keeps a user in the queue for a partner right now.</summary>
internal static class PartnerQueueEndpoints
{
    public const string Url = "/partners/now";

    public static void MapPartnerQueue(this IEndpointRouteBuilder routes) =>
        routes.MapPost($"{Url}/pulse", HandleHeartbeat);

    public static string DescribeTimeLeft(bool wantsToAnswer, int seconds)
    {
        if (!wantsToAnswer)
        {
            return "Wait as long as you like.";
        }

        if (seconds <= 60)
        {
            return "In under a minute, you practice alone instead.";
        }

        var minutesRoundedUp = (seconds + 59) / 60;
        return $"In {minutesRoundedUp} minutes, you practice alone instead.";
    }

    /// <summary>Keeps the user in the queue. The wait counts from <c>since</c>, when the page was opened.</summary>
    private static async Task<IResult> HandleHeartbeat(
        [FromQuery] string? since, PartnerQueue queue, TimeProvider time, HttpContext context)
    {
        if (context.User.GetVisitorId() is not { } user)
        {
            return TypedResults.NotFound();
        }

        var status = await queue.JoinOrRenew(user);
        if (status is null)
        {
            return TypedResults.NotFound();
        }

        var waited = (time.GetUtcNow() - PartnerFields.ParseUnixTime(since)) ?? TimeSpan.Zero;
        var secondsLeft = (int)Math.Ceiling((QueueMatching.MaxWait - waited).TotalSeconds);
        return TypedResults.Ok(new HeartbeatResponse
        {
            Go = status.Match is { } match ? MatchEndpoints.GetUrl(match) : null,
            Send = secondsLeft <= 0 && status.WantsToAnswer ? "with-app" : null,
            Texts = new Dictionary<string, string>(StringComparer.Ordinal)
            {
                ["line-who"] = DescribeOthers(status),
                ["line-reach"] = DescribeReach(status),
                ["line-left"] = DescribeTimeLeft(status.WantsToAnswer, secondsLeft),
            },
        });
    }

    private static string DescribeOthers(PartnerQueueStatus status) => status.Others switch
    {
        0 => "No one else is here yet",
        1 => "One person at another level is here",
        var count => $"{count} people at other levels are here",
    };

    private static string DescribeReach(PartnerQueueStatus status) => status.Reach switch
    {
        0 => $"We're looking for a {LevelLabels.GetInlineLabel(status.Level)} engineer.",
        1 => "We're looking one level up and down, too.",
        _ => "We're looking at all levels.",
    };
}

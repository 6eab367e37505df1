using Interview.Data.Mocks;
using Interview.Data.Partners;
using Interview.Mocks.Sessions;
using Interview.Practice.Partners;
using Interview.Questions;
using Interview.Web.Interviews.Partners.Meeting;
using Interview.Web.Interviews.Room;
using Interview.Web.Interviews.Solo;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Interviews.Partners.Finding;

/// <summary>Endpoints for joining the queue for a partner right now, or starting with the app instead.</summary>
internal static class PartnerQueueEndpoints
{
    public const string Url = "/partners/now";

    public static void MapPartnerQueue(this IEndpointRouteBuilder routes)
    {
        routes.MapPost($"{Url}/pulse", HandleHeartbeat);
        routes.MapPost($"{Url}/leave", Leave);
        routes.MapPost($"{Url}/app", StartWithApp);
    }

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

        var waited = (time.GetUtcNow() - PartnerSearchEndpoints.ParseUnixTime(since)) ?? TimeSpan.Zero;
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

    private static async Task<IResult> Leave(PartnerQueue queue, HttpContext context)
    {
        if (context.User.GetVisitorId() is { } user)
        {
            await queue.Leave(user);
        }

        return TypedResults.LocalRedirect(PartnerSearchEndpoints.HomeUrl);
    }

    /// <summary>
    /// Starts a session with the built-in interviewer. The user stays queued and is notified when a partner arrives.
    /// </summary>
    private static async Task<IResult> StartWithApp(
        PartnerProfiles profiles,
        MockSessions sessions,
        MockSummaries summaries,
        QuestionBank bank,
        HttpContext context)
    {
        if (context.User.GetVisitorId() is not { } user)
        {
            return TypedResults.NotFound();
        }

        var home = await profiles.GetHome(user);
        if (home.Profile is not { } profile)
        {
            return TypedResults.NotFound();
        }

        var mockSessions = await summaries.ListForUser(user);
        var triedSlugs = mockSessions.Select(summary => summary.Mock).ToHashSet(StringComparer.Ordinal);
        var mocks = MockRanking.ListInRehearsalOrder(bank).ToList();
        var mock = mocks.Find(interview => interview.Slug == profile.Wish)
            ?? mocks.Find(interview => !triedSlugs.Contains(interview.Slug))
            ?? mocks.FirstOrDefault();
        if (mock is null)
        {
            return TypedResults.NotFound();
        }

        var session = await sessions.StartSolo(bank, user, mock.Slug, profile.Level, mock.Minutes);
        return TypedResults.LocalRedirect($"{RoomEndpoints.GetUrl(session)}?line=yes");
    }
}

using Interview.Data.Preferences;
using Interview.Web.Shared.Controls;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Components.Endpoints;

namespace Interview.Web.Study.Preferences;

/// <summary>
/// Records the time zone of the device in use, unless the learner has chosen one. Today follows the latest entry, and
/// past answers keep their day.
/// </summary>
internal sealed class TimeZoneMiddleware(RequestDelegate next, SavedSettings savedSettings, TimeProvider time)
{
    public async Task InvokeAsync(HttpContext context)
    {
        var isPage = context.GetEndpoint()?.Metadata.GetMetadata<ComponentTypeMetadata>() is not null;
        var isTodayAction = context.Request.Path.StartsWithSegments("/today", StringComparison.OrdinalIgnoreCase);
        if (isPage || isTodayAction)
        {
            await SyncTimeZone(context);
        }

        await next(context);
    }

    private async Task SyncTimeZone(HttpContext context)
    {
        // Only the database knows what the learner's other devices have done.
        var learner = context.RequestServices.GetRequiredService<CurrentLearner>();
        var state = await learner.GetState();
        if (state is null)
        {
            return;
        }

        if (state.Settings.TimeZone != Appearance.Read(context).TimeZone)
        {
            Appearance.WriteCookie(context, state.Settings);
        }

        var zone = state.Settings.TimeZone ?? context.Request.Cookies[VisitorLocalization.TimeZoneCookieName];
        VisitorLocale.TimeZone = TimeZones.Find(zone) ?? TimeZones.Find(state.Days.LatestZone);
        if (zone != state.Days.LatestZone && LearnerSettings.IsTimeZone(zone))
        {
            await savedSettings.RecordTimeZone(state.User, zone, time.GetUtcNow(), context.RequestAborted);
            learner.Invalidate();
        }
    }
}

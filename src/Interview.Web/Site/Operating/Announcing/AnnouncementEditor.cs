using System.Globalization;
using Interview.Data.Operating;
using Interview.Web.Shared.Controls;
using Interview.Web.Site.Operating.Monitoring;

namespace Interview.Web.Site.Operating.Announcing;

/// <summary>Updates the site announcement: immediately on this node, and on others at their next poll.</summary>
internal sealed partial class AnnouncementEditor(
    Announcements announcements, SiteMonitor monitor, TimeProvider time, ILogger<AnnouncementEditor> log)
{
    private const string FieldFormat = "yyyy-MM-dd'T'HH:mm";

    /// <summary>The operator's time zone, which the form's times use.</summary>
    public static TimeZoneInfo Zone => VisitorLocale.TimeZone ?? TimeZoneInfo.Utc;

    /// <summary>The announcement that pages show now, or null.</summary>
    public Announcement? Current => monitor.Announcement;

    /// <summary>The announcement's end time as a form value. Defaults to this time tomorrow.</summary>
    public string End => TimeZoneInfo.ConvertTime(Current?.EndsAt ?? time.GetUtcNow().AddDays(1), Zone)
        .ToString(FieldFormat, CultureInfo.InvariantCulture);

    /// <summary>Replaces the current announcement.</summary>
    public async Task<Result<Done>> Set(string? text, string? end, Guid by)
    {
        // In years 1 and 9999, converting a local time to UTC can overflow.
        if (!DateTime.TryParseExact(end, FieldFormat, CultureInfo.InvariantCulture, DateTimeStyles.None, out var local)
            || local.Year is 1 or 9999)
        {
            return new Refusal.Invalid("Enter the date and time when it ends.");
        }

        var endsAt = new DateTimeOffset(local, Zone.GetUtcOffset(local));
        if (await announcements.Set(new(text ?? "", endsAt)) is { } problem)
        {
            return new Refusal.Invalid(problem);
        }

        await LogAndRefresh(by);
        return new Done();
    }

    /// <summary>Removes the current announcement.</summary>
    public async Task Remove(Guid by)
    {
        await announcements.Remove();
        await LogAndRefresh(by);
    }

    private Task LogAndRefresh(Guid by)
    {
        AnnouncementChanged(by);
        return monitor.Refresh(CancellationToken.None);
    }

    [LoggerMessage(LogLevel.Information, "Account {Account} changed the announcement.")]
    private partial void AnnouncementChanged(Guid account);
}

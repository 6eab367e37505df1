using Interview.Data.Preferences;
using Interview.Data.Tests.Databases;
using Interview.Mocks.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Preferences;

public abstract class SettingsTests(Database database)
{
    private static readonly LearnerSettings Chosen = new()
    {
        Theme = Theme.Dark,
        Motion = Motion.Reduced,
        IgnoresSingleKeys = true,
        AsksConfidence = true,
        DesiredRetention = 0.85,
        DailyQuestions = 12,
        TimeZone = "Europe/Berlin",
        InterviewOn = new DateOnly(2027, 1, 8),
        Level = InterviewLevel.Staff,
        EmailsReviews = true,
    };

    [Fact]
    public async Task Who_has_chosen_nothing_has_the_default_settings()
    {
        var user = await database.Visitors.Create(Learner.Cancel);

        Assert.Equal(LearnerSettings.Default, await database.Settings.Get(user, Learner.Cancel));
        Assert.Equal(LearnerSettings.Default, await database.Settings.Get(null, Learner.Cancel));
    }

    [Fact]
    public async Task Settings_are_kept_as_they_were_chosen_and_are_the_learners_own()
    {
        var (user, other) = (
            await database.Visitors.Create(Learner.Cancel), await database.Visitors.Create(Learner.Cancel));

        await database.Settings.Save(user, Chosen, Learner.Cancel);

        Assert.Equal(Chosen, await database.Settings.Get(user, Learner.Cancel));
        Assert.Equal(LearnerSettings.Default, await database.Settings.Get(other, Learner.Cancel));
    }

    [Fact]
    public async Task Later_settings_take_the_place_of_earlier_ones()
    {
        var user = await database.Visitors.Create(Learner.Cancel);
        await database.Settings.Save(user, Chosen, Learner.Cancel);
        var later = Chosen with { Theme = Theme.Light, TimeZone = null };

        await database.Settings.Save(user, later, Learner.Cancel);

        Assert.Equal(later, await database.Settings.Get(user, Learner.Cancel));
    }

    [Fact]
    public async Task Two_devices_that_save_at_once_leave_the_settings_of_one()
    {
        var user = await database.Visitors.Create(Learner.Cancel);
        var each = Enumerable.Range(1, 20).Select(amount => Chosen with { DailyQuestions = amount }).ToList();

        await Task.WhenAll(each.Select(settings => database.Settings.Save(user, settings, Learner.Cancel)));

        Assert.Contains(await database.Settings.Get(user, Learner.Cancel), each);
    }

    // At 20:00 in Berlin it is 11:00 of the same day in San Francisco; at 08:00 it is 23:00 of the day before.
    [Fact]
    public async Task What_was_done_before_a_flight_keeps_its_day()
    {
        var user = await database.Visitors.Create(Learner.Cancel);
        var morning = new DateTimeOffset(2026, 12, 1, 7, 0, 0, TimeSpan.Zero);
        await database.Settings.RecordTimeZone(user, "Europe/Berlin", morning, Learner.Cancel);
        await database.Settings.Save(user, Chosen, Learner.Cancel);
        await database.Settings.RecordTimeZone(user, "Europe/Berlin", morning.AddDays(1), Learner.Cancel);
        await database.Settings.RecordTimeZone(user, "America/Los_Angeles", morning.AddDays(2), Learner.Cancel);

        var (_, days) = await database.Settings.Load(user, Learner.Cancel);

        Assert.Equal(
            [new DateOnly(2026, 11, 30), new DateOnly(2026, 12, 1), new DateOnly(2026, 12, 2)],
            new[] { morning.AddDays(-1), morning, morning.AddDays(2) }.Select(at => days.GetDay(at, TimeZoneInfo.Utc)));
        Assert.Equal(Chosen, await database.Settings.Get(user, Learner.Cancel));
    }

    [Fact]
    public async Task A_time_zone_is_noted_for_learners_only()
    {
        var gone = Guid.NewGuid();

        await database.Settings.RecordTimeZone(gone, "Europe/Berlin", database.Clock.Now, Learner.Cancel);

        Assert.Equal(
            new DateOnly(2026, 12, 1),
            (await database.Settings.Load(gone, Learner.Cancel)).Days.GetDay(
                new DateTimeOffset(2026, 12, 2, 3, 59, 0, TimeSpan.Zero), TimeZoneInfo.Utc));
    }

    [Fact]
    public async Task Settings_need_a_learner() => await Assert.ThrowsAsync<DbUpdateException>(
        () => database.Settings.Save(Guid.NewGuid(), Chosen, Learner.Cancel));
}

public sealed class SettingsOnSqlite(SqliteDatabase database)
    : SettingsTests(database), IClassFixture<SqliteDatabase>;

public sealed class SettingsOnPostgreSql(PostgreSqlDatabase database)
    : SettingsTests(database), IClassFixture<PostgreSqlDatabase>;

using Interview.Data.Preferences;
using Interview.Data.Tests.Accounts;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring.Messages;

namespace Interview.Data.Tests.Reminders;

public abstract class ReviewReminderTests(Database database)
{
    private static readonly LearnerSettings Wanted = new() { EmailsReviews = true, TimeZone = "Europe/Berlin" };

    [Fact]
    public async Task Only_who_asked_for_emails_and_has_a_confirmed_address_gets_them()
    {
        var (asked, silent) = (await Owner(Wanted), await Owner(LearnerSettings.Default));
        var visitor = await database.Visitors.Create(Learner.Cancel);
        await database.Settings.Save(visitor, Wanted, Learner.Cancel);

        var wanted = await database.Reminders.ListRecipients(Learner.Cancel);

        Assert.Equal("Europe/Berlin", Assert.Single(wanted, reminder => reminder.User == asked).TimeZone);
        Assert.DoesNotContain(wanted, reminder => reminder.User == silent || reminder.User == visitor);
    }

    [Fact]
    public async Task Of_many_processes_one_sends_and_none_again_before_the_next_day()
    {
        var user = await Owner(Wanted);

        var claims = await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => Enqueue(user)));

        Assert.Single(claims, isClaimed => isClaimed);
        Assert.Single(await database.Delivers(), email => email.Text == $"{user}");
        Assert.DoesNotContain(
            await database.Reminders.ListRecipients(Learner.Cancel), reminder => reminder.User == user);
        database.Clock.Advance(TimeSpan.FromDays(1));
        Assert.True(await Enqueue(user));
    }

    [Fact]
    public async Task Saving_other_settings_does_not_bring_a_second_email()
    {
        var user = await Owner(Wanted);
        Assert.True(await Enqueue(user));

        await database.Settings.Save(user, Wanted with { Theme = Theme.Dark }, Learner.Cancel);

        Assert.False(await Enqueue(user));
    }

    [Fact]
    public async Task An_email_that_is_still_queued_is_not_sent_once_they_turn_emails_off()
    {
        var user = await Owner(Wanted);
        Assert.True(await Enqueue(user));

        await database.Reminders.TurnOff(user, Learner.Cancel);

        Assert.DoesNotContain(await database.Delivers(), email => email.Text == $"{user}");
    }

    [Fact]
    public async Task Who_turns_emails_off_gets_none_and_keeps_all_other_settings()
    {
        var user = await Owner(Wanted);

        await database.Reminders.TurnOff(user, Learner.Cancel);

        Assert.False(await Enqueue(user));
        Assert.Equal(Wanted with { EmailsReviews = false }, await database.Settings.Get(user, Learner.Cancel));
    }

    [Fact]
    public async Task Without_a_chosen_time_zone_emails_follow_the_last_device()
    {
        var user = await Owner(Wanted with { TimeZone = null });
        await database.Settings.RecordTimeZone(user, "Europe/Berlin", database.Clock.Now, Learner.Cancel);
        await database.Settings.RecordTimeZone(user, "Asia/Tokyo", database.Clock.Now, Learner.Cancel);

        var reminders = await database.Reminders.ListRecipients(Learner.Cancel);

        Assert.Equal("Asia/Tokyo", Assert.Single(reminders, reminder => reminder.User == user).TimeZone);
    }

    private Task<bool> Enqueue(Guid user) => database.Reminders.TryEnqueue(user, TimeSpan.FromHours(1), Learner.Cancel);

    private async Task<Guid> Owner(LearnerSettings settings)
    {
        var user = await database.Visitors.Create(Learner.Cancel);
        await database.Register(user);
        await database.Change(user, (accounts, account) =>
        {
            account.EmailConfirmed = true;
            return accounts.UpdateAsync(account);
        });
        await database.Settings.Save(user, settings, Learner.Cancel);
        return user;
    }
}

public sealed class ReviewRemindersOnSqlite(SqliteDatabase database)
    : ReviewReminderTests(database), IClassFixture<SqliteDatabase>;

public sealed class ReviewRemindersOnPostgreSql(PostgreSqlDatabase database)
    : ReviewReminderTests(database), IClassFixture<PostgreSqlDatabase>;

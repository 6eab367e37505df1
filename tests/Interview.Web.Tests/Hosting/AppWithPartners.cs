using Interview.Data.Accounts;
using Interview.Data.Emails;
using Interview.Data.Visitors;
using Interview.Web.Interviews.Partners;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hosting;

/// <summary>The app with an adjustable clock and partner matching open to everyone. Tests trigger matching.</summary>
public sealed class AppWithPartners : AppWithClock
{
    public const string Password = "a long enough Password 1";
    public const string Operator = "operator@example.org";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>Settings that differ from the usual ones.</summary>
    public (string Key, string Value)[] Settings { get; init; } = [];

    /// <summary>Makes an account with a confirmed address.</summary>
    public async Task Register(string email)
    {
        var account = new Account
        {
            Id = await Services.GetRequiredService<VisitorAccounts>().Create(Cancel),
            Email = email,
            EmailConfirmed = true,
        };
        await using var scope = Services.CreateAsyncScope();
        var accounts = scope.ServiceProvider.GetRequiredService<UserManager<Account>>();
        Assert.True((await accounts.CreateAsync(account, Password)).Succeeded);
    }

    /// <summary>Runs the matching job and returns the emails.</summary>
    public async Task<IReadOnlyList<Email>> Tick()
    {
        await Services.GetRequiredService<MatchmakingService>().Run(Cancel);
        return await Services.TakeEmails();
    }

    /// <summary>Advances the clock to a UTC time.</summary>
    public void PassTo(DateOnly day, int hour, int minutes = 0) =>
        Pass(new DateTimeOffset(day, new TimeOnly(hour, 0), TimeSpan.Zero).AddMinutes(minutes) - Now);

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        base.ConfigureWebHost(builder);
        (string, string)[] usual =
        [
            ("Site:Partners", "Everyone"), ("Site:MeetingLink", "https://meet.example.org/{room}"),
            ("Site:Address", "https://interview.example.org"), ("Site:Operators", Operator), ("Mail:Folder", "unused"),
        ];
        foreach (var (key, value) in usual.Concat(Settings))
        {
            builder.UseSetting(key, value);
        }
    }
}

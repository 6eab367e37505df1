using Interview.Data.Accounts;
using Interview.Data.Mocks;
using Interview.Data.Partners;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring.Messages;
using Interview.Data.Tests.Shortcuts;
using Interview.Mocks.Sessions;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Partners;

/// <summary>A test driver for partner matching. Times are hours in UTC.</summary>
internal sealed class Club : IAsyncDisposable
{
    /// <summary>Tomorrow at 6 PM.</summary>
    public const int Evening = 42;

    private static readonly string[] Designs = ["shortener", "limiter", "feed"];

    private readonly Database _database;
    private readonly ServiceProvider _services;
    private readonly DateTimeOffset _midnight;

    private Club(Database database, ServiceProvider services)
    {
        (_database, _services) = (database, services);
        _midnight = new DateTimeOffset(database.Clock.Now.UtcDateTime.Date.AddDays(20), TimeSpan.Zero);
        AdvanceTo(9);
    }

    public Matches Matches => GetService<Matches>();

    public MatchRooms Rooms => GetService<MatchRooms>();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>Starts at 9 AM on a day late enough that earlier tests' users are no longer searching.</summary>
    public static async Task<Club> Open(
        Database database, PartnerScope scope = PartnerScope.Everyone, bool emails = true)
    {
        var club = new Club(database, await Node(database, scope, emails));
        await club.GetService<MatchUpkeep>().Advance(Cancel);
        await club.GetService<MatchUpkeep>().EnqueueNotifications(Cancel);
        await database.Delivers();
        return club;
    }

    public static Task<ServiceProvider> Node(Database database, PartnerScope scope, bool emails = true) =>
        database.Start(services => services.AddSingleton(new PartnerOptions(scope, emails)));

    /// <summary>Gives an account a profile and a match.</summary>
    public static async Task HasMet(Database database, Guid user)
    {
        await using var node = await Node(database, PartnerScope.Everyone);
        var match = new QuickMatch(node);
        await match.PlaySession(user, await match.Account());
    }

    public T GetService<T>()
        where T : notnull => _services.GetRequiredService<T>();

    public DateTimeOffset At(double hour) => _midnight.AddHours(hour);

    public void AdvanceTo(double hour, int minutes = 0) =>
        _database.Clock.Advance(At(hour).AddMinutes(minutes) - _database.Clock.Now);

    public async Task<Guid> Account(string domain = "example.org") =>
        (await GetService<UserActions>().Add($"{Guid.NewGuid():n}@{domain}", by: null, Cancel)).Succeeded();

    /// <summary>Creates a user with a partner profile.</summary>
    public async Task<Guid> Member(string name, InterviewLevel level = InterviewLevel.Senior, Guid? account = null)
    {
        var user = account ?? await Account();
        Assert.Null(await GetService<PartnerProfiles>().Save(user, new(name, level) { IsAdult = true }, Cancel));
        return user;
    }

    /// <summary>Marks two hours as free from each start time, and searches for a partner.</summary>
    public async Task<Guid> StartSearch(Guid user, params int[] starts)
    {
        var hours = starts.SelectMany(start => new[] { At(start).DateTime, At(start + 1).DateTime });
        (await GetService<PartnerProfiles>().SetAvailability(user, hours, "UTC", Cancel)).Succeeded();
        await GetService<Matchmaker>().StartSearch(user, cancel: Cancel);
        _database.Clock.Advance(TimeSpan.FromMilliseconds(1)); // so that they've waited longer than the next one
        return user;
    }

    public async Task<Guid> Seeker(string name, params int[] starts) => await StartSearch(await Member(name), starts);

    /// <summary>Runs the background jobs and returns the notifications.</summary>
    public async Task<IReadOnlyList<MatchNotification>> Tick()
    {
        await GetService<MatchUpkeep>().Advance(Cancel);
        await GetService<Matchmaker>().Match(Cancel);
        await GetService<MatchUpkeep>().EnqueueNotifications(Cancel);
        return await _database.Delivers<MatchNotification>();
    }

    public Task<PartnerHome> Home(Guid user) => GetService<PartnerProfiles>().GetHome(user, Cancel);

    public async Task<List<MatchSummary>> Open(Guid user) =>
        [.. (await Home(user)).Matches.Where(match => match.State <= MatchState.Agreed)];

    public async Task<MatchView> View(Guid user, Guid match) => (await Matches.Find(user, match, Cancel))!;

    public Task<Result<Done>> Accept(Guid user, Guid match) => Matches.Accept(user, match, Designs, cancel: Cancel);

    /// <summary>Books a match that the first user proposes and the second accepts.</summary>
    public async Task<Guid> Book(Guid one, Guid other, int start = Evening)
    {
        await StartSearch(other, start, start + 24);
        await StartSearch(one, start, start + 24);
        var offer = (await Home(one)).Offers[0];
        var match =
            (await GetService<Matchmaker>().StartSearch(one, (offer.Time.Start, offer.Partner.Level), Cancel))!.Value;
        (await Accept(other, match)).Succeeded();
        return match;
    }

    /// <summary>Creates two users with a match tomorrow evening. Ana interviews first.</summary>
    public async Task<(Guid Ana, Guid Ben, Guid Match)> Pair()
    {
        var (ana, ben) = (await Member("Ana"), await Member("Ben"));
        return (ana, ben, await Book(ana, ben));
    }

    /// <summary>Joins both users to the room and starts the current session.</summary>
    public async Task<Guid> Start(Guid interviewer, Guid candidate, Guid match)
    {
        await Rooms.Enter(candidate, match, Cancel);
        var session = (await Rooms.Enter(interviewer, match, Cancel))!.Value;
        (await AddEvent(interviewer, session, new MockStarted())).Succeeded();
        return session;
    }

    public Task<Result<Done>> AddEvent(Guid interviewer, Guid session, MockEvent next) =>
        GetService<MockSessions>().Add(interviewer, session, _ => [next], Cancel);

    public Task<MockSession?> Session(Guid user, Guid session) =>
        GetService<MockSessions>().Find(user, session, Cancel);

    public ValueTask DisposeAsync() => _services.DisposeAsync();
}

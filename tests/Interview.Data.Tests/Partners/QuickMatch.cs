using Interview.Data.Accounts;
using Interview.Data.Mocks;
using Interview.Data.Partners;
using Interview.Data.Tests.Shortcuts;
using Interview.Mocks.Sessions;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Partners;

/// <summary>Matches two users instantly through the queue. Partner matching must be open to everyone.</summary>
internal sealed class QuickMatch(IServiceProvider services)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async Task<Guid> Account() =>
        (await GetService<UserActions>().Add($"{Guid.NewGuid():n}@example.org", by: null, Cancel)).Succeeded();

    /// <summary>Plays a full session, without submitting the interviewer's feedback.</summary>
    public async Task<Guid> PlaySession(Guid interviewer, Guid candidate)
    {
        var profile = new PartnerProfile("Sam", InterviewLevel.Senior) { IsAdult = true };
        Assert.Null(
            await GetService<PartnerProfiles>().Save(interviewer, profile with { Turns = Turns.Interviewer }, Cancel));
        Assert.Null(await GetService<PartnerProfiles>().Save(candidate, profile, Cancel));
        await GetService<PartnerQueue>().JoinOrRenew(interviewer, Cancel);
        var match = (await GetService<PartnerQueue>().JoinOrRenew(candidate, Cancel))!.Match!.Value;
        (await GetService<Matches>().Accept(interviewer, match, ["url-shortener"], cancel: Cancel)).Succeeded();
        (await GetService<Matches>().Accept(candidate, match, ["url-shortener"], cancel: Cancel)).Succeeded();
        await GetService<MatchRooms>().Enter(candidate, match, Cancel);
        var session = (await GetService<MatchRooms>().Enter(interviewer, match, Cancel))!.Value;
        (await GetService<MockSessions>().Add(
            interviewer,
            session,
            _ => [new MockStarted(), new MockEnded(MockRole.Interviewer)],
            Cancel)).Succeeded();
        await GetService<MatchUpkeep>().Advance(Cancel);
        return match;
    }

    private T GetService<T>()
        where T : notnull => services.GetRequiredService<T>();
}

using Interview.Data.Accounts;
using Interview.Data.Mocks;
using Interview.Data.Partners;
using Interview.Mocks.Rounds;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Partners;

/// <summary>Matches two users instantly through the queue. Partner matching must be open to everyone.</summary>
internal sealed class QuickMatch(IServiceProvider services)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async Task<Guid> Account() =>
        (await Of<UserActs>().Add($"{Guid.NewGuid():n}@example.org", by: null, Cancel))!.Value;

    /// <summary>Plays a full round, without submitting the interviewer's feedback.</summary>
    public async Task<Guid> Hold(Guid interviewer, Guid candidate)
    {
        var profile = new PartnerProfile("Sam", InterviewLevel.Senior) { IsAdult = true };
        Assert.Null(await Of<PartnerProfiles>().Save(interviewer, profile with { Turns = Turns.Interviewer }, Cancel));
        Assert.Null(await Of<PartnerProfiles>().Save(candidate, profile, Cancel));
        await Of<PartnerQueue>().JoinOrRenew(interviewer, Cancel);
        var match = (await Of<PartnerQueue>().JoinOrRenew(candidate, Cancel))!.Match!.Value;
        Assert.Equal(
            MatchOutcome.Succeeded, await Of<Matches>().Accept(interviewer, match, ["url-shortener"], cancel: Cancel));
        Assert.Equal(
            MatchOutcome.Succeeded, await Of<Matches>().Accept(candidate, match, ["url-shortener"], cancel: Cancel));
        await Of<MatchRooms>().Enter(candidate, match, Cancel);
        var round = (await Of<MatchRooms>().Enter(interviewer, match, Cancel))!.Value;
        Assert.Equal(MockOutcome.Succeeded, await Of<MockSessions>().Add(
            interviewer,
            round,
            _ => [new(MockRole.Interviewer, MockEventKind.Started), new(MockRole.Interviewer, MockEventKind.Ended)],
            Cancel));
        await Of<MatchUpkeep>().Advance(Cancel);
        return match;
    }

    private T Of<T>()
        where T : notnull => services.GetRequiredService<T>();
}

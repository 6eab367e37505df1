using Interview.Mocks.Sessions;
using Interview.Questions;
using Interview.Questions.Claims;
using Interview.Simulation.Scenarios;

namespace Interview.Mocks.Runs;

/// <summary>A candidate's claim about their design, and the result of searching for a counterexample.</summary>
/// <param name="Design">What the candidate stated, as settings of the claim's scenario.</param>
/// <param name="Tried">The number of runs examined.</param>
/// <param name="IsExhaustive">Whether the search was exhaustive.</param>
/// <param name="Run">The scenario and settings of a run that breaks the claim, or null if none was found.</param>
public sealed record DesignClaimResult(Claim Claim, Settings Design, int Tried, bool IsExhaustive, string? Run)
{
    private static readonly TimeSpan Budget = TimeSpan.FromSeconds(2);

    /// <summary>Looks for a run that breaks a claim.</summary>
    public static DesignClaimResult Search(Claim claim, Settings design, TimeProvider time, CancellationToken cancel)
    {
        using var timeout = new CancellationTokenSource(Budget, time);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancel);
        var found = ClaimSearch.Break(claim, design, Claim.MaxRuns, stop.Token);
        return new DesignClaimResult(claim, design, found.Tried, found.IsWhole, found.Counterexample?.Address);
    }

    /// <summary>Looks up the claim that was tested, or returns null if the bank no longer has it.</summary>
    public static DesignClaimResult? Find(QuestionBank bank, ClaimTested tested)
    {
        var claim = bank.Claims.FirstOrDefault(claim => claim.Id == tested.ClaimId);
        if (claim is null)
        {
            return null;
        }

        var design = Settings.Read(claim.Scenario, tested.Design).Settings;
        return new DesignClaimResult(claim, design, tested.Tried, tested.IsExhaustive, tested.Run);
    }

    public ClaimTested ToEvent() => new(Claim.Id, Design.Query, Tried, IsExhaustive, Run);
}

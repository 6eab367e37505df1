namespace Interview.Questions.Claims;

/// <summary>Verifies in the simulator that one of a claim's examples holds and the other fails.</summary>
internal static class ClaimChecks
{
    /// <summary>Runs both examples, and returns an error for each unexpected outcome.</summary>
    public static IEnumerable<Fault> Verify(Claim claim)
    {
        if (ClaimSearch.Break(claim, claim.Holds, Claim.MaxRuns, CancellationToken.None).Counterexample is { } found)
        {
            yield return new Fault(
                ClaimsReader.FileName,
                claim.Line,
                $"{claim.Id}: {found.Address} breaks the example that holds.",
                "Correct holds:, or what is varied.");
        }

        if (ClaimSearch.Break(claim, claim.Breaks, Claim.MaxRuns, CancellationToken.None).Counterexample is null)
        {
            yield return new Fault(
                ClaimsReader.FileName,
                claim.Line,
                $"{claim.Id}: no run breaks the example that breaks.",
                "Correct breaks:, or vary more.");
        }
    }
}

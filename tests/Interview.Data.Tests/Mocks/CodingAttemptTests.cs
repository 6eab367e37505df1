using Interview.Data.Mocks;
using Interview.Judge;
using Interview.Mocks.Sessions;

namespace Interview.Data.Tests.Mocks;

public sealed class CodingAttemptTests
{
    [Fact]
    public void An_attempt_can_store_each_of_the_judges_verdicts() => Assert.Equal(
        Enum.GetValues<Verdict>(), Enum.GetValues<AttemptVerdict>().Select(verdict => verdict.ToVerdict()));
}

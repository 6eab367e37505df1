using Interview.Web.Accounts.Authenticators;

namespace Interview.Web.UnitTests.Accounts;

/// <summary>The codes of RFC 6238, appendix B, of which apps show the last six digits.</summary>
public sealed class AppCodeTests
{
    /// <summary>The text 12345678901234567890 in base 32.</summary>
    private const string Secret = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";

    [Theory]
    [InlineData(59, "287082")]
    [InlineData(1111111109, "081804")]
    [InlineData(1111111111, "050471")]
    [InlineData(1234567890, "005924")]
    [InlineData(2000000000, "279037")]
    [InlineData(20000000000, "353130")]
    public void An_app_shows_the_codes_of_the_standard(long second, string code) => Assert.True(IsRight(second, code));

    /// <summary>The code 287082 is shown from second 30 to second 59.</summary>
    [Theory]
    [InlineData(29, false)]
    [InlineData(30, true)]
    [InlineData(59, true)]
    [InlineData(60, true)]
    [InlineData(89, true)]
    [InlineData(90, false)]
    [InlineData(119, false)]
    public void A_code_works_while_it_is_shown_and_for_30_seconds_more(long second, bool isRight) =>
        Assert.Equal(isRight, IsRight(second, "287082"));

    [Theory]
    [InlineData("")]
    [InlineData("28708")]
    [InlineData("94287082")]
    [InlineData("287083")]
    [InlineData("+87082")]
    public void Anything_else_is_wrong(string code) => Assert.False(IsRight(59, code));

    private static bool IsRight(long second, string code) =>
        new TotpTokenProvider(new Clock(second)).IsValid(Secret, code);

    private sealed class Clock(long second) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => DateTimeOffset.FromUnixTimeSeconds(second);
    }
}

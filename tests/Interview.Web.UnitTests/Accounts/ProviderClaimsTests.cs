using System.Security.Claims;
using Interview.Web.Accounts.Providers;

namespace Interview.Web.UnitTests.Accounts;

public sealed class ProviderClaimsTests
{
    [Theory]
    [InlineData("https://login.example.org", "name@example.org", "sub", "name@example.org")]
    [InlineData("https://accounts.google.com", "name@example.org", "hd", "name@example.org")]
    [InlineData("https://accounts.google.com", "name@gmail.com", "sub", "name@gmail.com")]
    [InlineData("https://accounts.google.com", "name@example.org", "sub", null)]
    public void Google_can_speak_only_for_addresses_that_it_manages(
        string issuer, string email, string other, string? verified)
    {
        Claim[] claims = [Say("email", email), Say("email_verified", "true"), Say(other, "example.org")];

        Assert.Equal(verified, new ClaimsPrincipal(new ClaimsIdentity(claims)).FindVerifiedEmail());

        Claim Say(string type, string value) => new(type, value, ClaimValueTypes.String, issuer);
    }
}

using Interview.Web.Accounts.Forms;
using Interview.Web.Accounts.Registering;
using Interview.Web.Accounts.SigningIn;

namespace Interview.Web.UnitTests.Accounts;

public sealed class SignUpLimitTests
{
    [Theory, InlineData(nameof(RegisterPage), 600), InlineData(nameof(SignInPage), 100)]
    public void A_whole_class_can_sign_up_from_one_IP_address_but_guess_few_passwords(string form, int expected)
    {
        using var limiter = new AccountRateLimiter();

        var allowed = Enumerable.Range(0, 1000)
            .Count(number => limiter.TryAcquire(form, "192.0.2.1", $"{number}@example.org"));

        Assert.Equal(expected, allowed);
    }
}

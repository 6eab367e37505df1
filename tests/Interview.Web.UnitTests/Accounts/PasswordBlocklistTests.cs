using Interview.Web.Accounts.Passwords.Blocklist;

namespace Interview.Web.UnitTests.Accounts;

public sealed class PasswordBlocklistTests
{
    [Theory]
    [InlineData("qwertyuiop\npassword123\n")]
    [InlineData("qwertyuiop\r\npassword123\r\n")]
    public void The_list_works_with_any_line_endings(string list) =>
        Assert.True(PasswordBlocklist.Parse(list).IsSupersetOf(["qwertyuiop", "password123"]));
}

using System.Security.Cryptography;
using System.Text;
using Interview.Data.Tests.Databases;

namespace Interview.Data.Tests.Accounts;

public sealed class RecoveryCodeTests(SqliteDatabase database) : IClassFixture<SqliteDatabase>
{
    private const string Provider = "[AspNetUserStore]";
    private const string Name = "RecoveryCodes";

    /// <summary>The prefix of ASP.NET Core Identity's salted, slow hashes.</summary>
    private const string PasswordHash = "AQAAAA";

    [Fact]
    public async Task Each_code_works_once_and_leaves_the_others()
    {
        var owner = await Account();
        var codes = (await database.Change(
            owner, (accounts, account) => accounts.GenerateNewTwoFactorRecoveryCodesAsync(account, 3)))!.ToArray();

        Assert.True(await Redeems(owner, codes[1]));
        Assert.True(await Redeems(owner, codes[0]));
        Assert.False(await Redeems(owner, codes[1]));
        Assert.True(await Redeems(owner, codes[2]));
        Assert.False(await Redeems(owner, "wrong-code"));
    }

    [Fact]
    public async Task They_are_stored_as_passwords_are()
    {
        var owner = await Account();
        await database.Change(
            owner, (accounts, account) => accounts.GenerateNewTwoFactorRecoveryCodesAsync(account, 3));

        var stored = await database.Change(
            owner, (accounts, account) => accounts.GetAuthenticationTokenAsync(account, Provider, Name));

        var hashes = stored!.Split(';');
        Assert.Equal(3, hashes.Distinct(StringComparer.Ordinal).Count());
        Assert.All(hashes, hash => Assert.StartsWith(PasswordHash, hash, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Codes_of_version_1_0_still_work_also_where_one_was_used_already()
    {
        var owner = await Account();
        var stored = $"{OldHash(owner, "first")};{OldHash(owner, OldHash(owner, "second"))}";
        await database.Change(
            owner, (accounts, account) => accounts.SetAuthenticationTokenAsync(account, Provider, Name, stored));

        Assert.True(await Redeems(owner, "first"));
        Assert.True(await Redeems(owner, "second"));
        Assert.False(await Redeems(owner, "first"));
    }

    private static string OldHash(Guid account, string code) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{account} {code}")));

    private async Task<bool> Redeems(Guid owner, string code) => (await database.Change(
        owner, (accounts, account) => accounts.RedeemTwoFactorRecoveryCodeAsync(account, code))).Succeeded;

    private async Task<Guid> Account()
    {
        var learner = await database.Visitors.Create(Learner.Cancel);
        Assert.True((await database.Register(learner)).Succeeded);
        return learner;
    }
}

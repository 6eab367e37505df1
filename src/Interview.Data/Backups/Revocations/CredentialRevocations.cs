using Interview.Data.Accounts;
using Interview.Data.Model;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups.Revocations;

/// <summary>Keeps replaced passwords and removed sign-in methods from working again.</summary>
internal sealed class CredentialRevocations(
    ILookup<Guid, IdentityUserToken<Guid>> tokens,
    ILookup<Guid, IdentityUserLogin<Guid>> logins,
    ILookup<Guid, IdentityUserPasskey<Guid>> passkeys)
{
    public static async Task<List<Revocation>> Read(InterviewDb old)
    {
        var credentials = new CredentialRevocations(
            (await old.Set<IdentityUserToken<Guid>>().ToListAsync()).ToLookup(token => token.UserId),
            (await old.Set<IdentityUserLogin<Guid>>().ToListAsync()).ToLookup(login => login.UserId),
            (await old.Set<IdentityUserPasskey<Guid>>().ToListAsync()).ToLookup(passkey => passkey.UserId));
        return (await old.Accounts.ToListAsync()).ConvertAll(account =>
            new Revocation($"the sign-in methods of user {account.Id}", db => credentials.Apply(db, account)));
    }

    private async Task<bool> Apply(InterviewDb db, Account latest)
    {
        var restored = await db.Accounts.SingleOrDefaultAsync(account => account.Id == latest.Id);
        var isBackupNewer = restored?.SeenAt > (latest.SeenAt ?? DateTimeOffset.MinValue);
        if (restored is null || restored.ConcurrencyStamp == latest.ConcurrencyStamp || isBackupNewer)
        {
            return false;
        }

        await db.Accounts.Where(account => account.Id == latest.Id).ExecuteUpdateAsync(setters => setters
            .SetProperty(account => account.PasswordHash, latest.PasswordHash)
            .SetProperty(account => account.TwoFactorEnabled, latest.TwoFactorEnabled)
            .SetProperty(account => account.SecurityStamp, latest.SecurityStamp)
            .SetProperty(account => account.ConcurrencyStamp, latest.ConcurrencyStamp));
        await db.Set<IdentityUserToken<Guid>>().Where(token => token.UserId == latest.Id).ExecuteDeleteAsync();
        db.AddRange(tokens[latest.Id]);
        await RemoveLoginsAndPasskeys(db, latest.Id);

        // Anyone with access to a former email address could reset the password.
        var isEmailTaken = await db.Accounts.AnyAsync(account => account.NormalizedEmail == latest.NormalizedEmail
            && account.NormalizedEmail != null && account.Id != latest.Id);
        if (!isEmailTaken)
        {
            await db.Accounts.Where(account => account.Id == latest.Id).ExecuteUpdateAsync(setters => setters
                .SetProperty(account => account.Email, latest.Email)
                .SetProperty(account => account.NormalizedEmail, latest.NormalizedEmail)
                .SetProperty(account => account.EmailConfirmed, latest.EmailConfirmed));
        }

        return true;
    }

    private async Task RemoveLoginsAndPasskeys(InterviewDb db, Guid userId)
    {
        var restoredLogins = await db.Set<IdentityUserLogin<Guid>>().Where(row => row.UserId == userId).ToListAsync();
        db.RemoveRange(restoredLogins.Where(login => !WasLoginKept(userId, login)));

        var restoredPasskeys =
            await db.Set<IdentityUserPasskey<Guid>>().Where(row => row.UserId == userId).ToListAsync();
        db.RemoveRange(restoredPasskeys.Where(passkey => !WasPasskeyKept(userId, passkey)));
    }

    private bool WasLoginKept(Guid userId, IdentityUserLogin<Guid> login) =>
        logins[userId].Any(kept => kept.LoginProvider == login.LoginProvider && kept.ProviderKey == login.ProviderKey);

    private bool WasPasskeyKept(Guid userId, IdentityUserPasskey<Guid> passkey) =>
        passkeys[userId].Any(kept => kept.CredentialId.SequenceEqual(passkey.CredentialId));
}

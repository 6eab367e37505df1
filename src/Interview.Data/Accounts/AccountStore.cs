using System.Security.Cryptography;
using System.Text;
using Interview.Data.Model;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.Identity.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Accounts;

/// <summary>The ASP.NET Core Identity user store.</summary>
internal sealed class AccountStore(
    InterviewDb db, IdentityErrorDescriber describer, IPasswordHasher<Account> hasher)
    : UserOnlyStore<Account, InterviewDb, Guid, IdentityUserClaim<Guid>, IdentityUserLogin<Guid>,
        IdentityUserToken<Guid>, IdentityUserPasskey<Guid>>(db, describer)
{
    // The token in which Identity stores all recovery codes, as one string.
    private const string CodesProvider = "[AspNetUserStore]";
    private const string CodesName = "RecoveryCodes";

    /// <inheritdoc/>
    public override Task<IdentityResult> CreateAsync(Account user, CancellationToken cancellationToken = default) =>
        SaveUnlessEmailTaken(user, () => base.CreateAsync(user, cancellationToken));

    /// <inheritdoc/>
    public override Task<IdentityResult> UpdateAsync(Account user, CancellationToken cancellationToken = default) =>
        SaveUnlessEmailTaken(user, () => base.UpdateAsync(user, cancellationToken));

    /// <inheritdoc/>
    /// <remarks>Users are looked up by email address, which can change, so the Identity user name is the ID.</remarks>
    public override Task<string?> GetUserNameAsync(Account user, CancellationToken cancellationToken = default) =>
        Task.FromResult<string?>(user.Id.ToString("n"));

    /// <inheritdoc/>
    /// <remarks>The ID can come from an email's link that was cut off, and Identity would throw.</remarks>
    public override Task<Account?> FindByIdAsync(string userId, CancellationToken cancellationToken = default) =>
        Guid.TryParse(userId, out _) ? base.FindByIdAsync(userId, cancellationToken) : Task.FromResult<Account?>(null);

    /// <inheritdoc/>
    public override Task<Account?> FindByNameAsync(
        string normalizedUserName, CancellationToken cancellationToken = default) =>
        FindByIdAsync(normalizedUserName, cancellationToken);

    /// <inheritdoc/>
    /// <remarks>Codes are hashed, so a database leak doesn't expose them.</remarks>
    public override Task ReplaceCodesAsync(
        Account user, IEnumerable<string> recoveryCodes, CancellationToken cancellationToken) =>
        base.ReplaceCodesAsync(user, recoveryCodes.Select(code => hasher.HashPassword(user, code)), cancellationToken);

    /// <inheritdoc/>
    public override async Task<bool> RedeemCodeAsync(Account user, string code, CancellationToken cancellationToken)
    {
        var stored = await GetTokenAsync(user, CodesProvider, CodesName, cancellationToken) ?? "";
        var hashes = stored.Split(';');
        var used = hashes.FirstOrDefault(hash => MatchesHash(user, code, hash));
        if (used is null)
        {
            return false;
        }

        // Bypass the override, because the remaining codes are already hashed.
        await base.ReplaceCodesAsync(user, hashes.Where(hash => hash != used), cancellationToken);
        return true;
    }

    private bool MatchesHash(Account user, string code, string hash) =>
        hash == ComputeLegacyHash(user, code)
        || hash == ComputeLegacyHash(user, ComputeLegacyHash(user, code))
        || hasher.VerifyHashedPassword(user, hash, code) != PasswordVerificationResult.Failed;

    /// <summary>
    /// Computes a recovery code's legacy hash. Version 1.0 stored codes this way, and rehashed them when another code
    /// was used.
    /// </summary>
    private static string ComputeLegacyHash(Account user, string code) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{user.Id} {code}")));

    /// <summary>
    /// Saves an account unless its email is taken. The database decides who gets an email address, since two users may
    /// request it concurrently.
    /// </summary>
    private async Task<IdentityResult> SaveUnlessEmailTaken(Account user, Func<Task<IdentityResult>> save)
    {
        try
        {
            return await save();
        }
        catch (DbUpdateException reason) when (!DatabaseUnavailableException.IsOutage(reason))
        {
            Context.ChangeTracker.Clear();
            if (await Context.Accounts.AnyAsync(
                other => other.Id == user.Id || other.NormalizedEmail == user.NormalizedEmail))
            {
                return IdentityResult.Failed(ErrorDescriber.DuplicateEmail(user.Email ?? ""));
            }

            throw;
        }
    }
}

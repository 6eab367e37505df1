using Interview.Data.Accounts;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Model;

/// <summary>Configures the ASP.NET Core Identity tables, omitting the unused parts.</summary>
internal static class AccountTables
{
    public static void Configure(ModelBuilder model)
    {
        model.Entity<Account>(accounts =>
        {
            accounts.HasOne<UserRow>().WithOne().HasForeignKey<Account>(account => account.Id)
                .OnDelete(DeleteBehavior.Restrict);
            accounts.Property(account => account.ConcurrencyStamp).IsConcurrencyToken();
            accounts.HasIndex(account => account.NormalizedEmail).IsUnique();
            accounts.HasIndex(account => account.IsOperator).HasFilter("is_operator");
            accounts.Ignore(account => account.UserName).Ignore(account => account.NormalizedUserName)
                .Ignore(account => account.PhoneNumber).Ignore(account => account.PhoneNumberConfirmed);
        });
        model.Entity<SignInRow>(signIns =>
        {
            signIns.HasOne<Account>().WithMany().HasForeignKey(signIn => signIn.AccountId)
                .OnDelete(DeleteBehavior.Restrict);
            signIns.HasIndex(signIn => signIn.AccountId);
        });
        model.Entity<IdentityUserLogin<Guid>>(logins =>
        {
            logins.ToTable("AccountLogins").HasKey(login => new { login.LoginProvider, login.ProviderKey });
            logins.HasOne<Account>().WithMany().HasForeignKey(login => login.UserId).OnDelete(DeleteBehavior.Restrict);
            logins.HasIndex(login => login.UserId);
        });
        model.Entity<IdentityUserToken<Guid>>(tokens =>
        {
            tokens.ToTable("AccountTokens").HasKey(token => new { token.UserId, token.LoginProvider, token.Name });
            tokens.HasOne<Account>().WithMany().HasForeignKey(token => token.UserId).OnDelete(DeleteBehavior.Restrict);
        });
        model.Entity<IdentityUserPasskey<Guid>>(passkeys =>
        {
            passkeys.ToTable("AccountPasskeys").HasKey(passkey => passkey.CredentialId);
            passkeys.HasOne<Account>().WithMany().HasForeignKey(passkey => passkey.UserId)
                .OnDelete(DeleteBehavior.Restrict);
            passkeys.HasIndex(passkey => passkey.UserId);
            passkeys.OwnsOne(passkey => passkey.Data, data => data.ToJson("data"));
        });
        ConfigureUserActions(model);
    }

    private static void ConfigureUserActions(ModelBuilder model) => model.Entity<UserActionRow>(entries =>
    {
        entries.Property(entry => entry.Action).HasConversion<string>();
        entries.HasIndex(entry => new { entry.Subject, entry.Id });
    });
}

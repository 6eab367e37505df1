using Interview.Data.Accounts;
using Interview.Data.Tests.Databases;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Accounts;

/// <summary>Extension methods for setting up accounts.</summary>
internal static class Owner
{
    /// <summary>Gives a learner an account.</summary>
    public static async Task<IdentityResult> Register(this Database database, Guid learner, string? email = null)
    {
        await using var scope = database.Services.CreateAsyncScope();
        return await scope.ServiceProvider.GetRequiredService<UserManager<Account>>().CreateAsync(
            new Account { Id = learner, Email = email ?? $"{learner:n}@example.org" }, "a long enough Password 1");
    }

    /// <summary>Changes an account as the app does.</summary>
    public static async Task<T> Change<T>(
        this Database database, Guid account, Func<UserManager<Account>, Account, Task<T>> change)
    {
        await using var scope = database.Services.CreateAsyncScope();
        var accounts = scope.ServiceProvider.GetRequiredService<UserManager<Account>>();
        return await change(accounts, (await accounts.FindByIdAsync(account.ToString()))!);
    }

    /// <summary>Signs in to an account, optionally from an existing visitor's browser.</summary>
    public static Task<Guid> SignIn(
        this Database database, Guid account, Guid? visitor = null, string browser = "Firefox on Linux") =>
        database.SignIns.Begin(account, visitor, null, browser, Learner.Cancel);
}

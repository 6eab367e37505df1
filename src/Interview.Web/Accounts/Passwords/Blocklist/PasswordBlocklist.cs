using System.Collections.Frozen;
using Interview.Data.Accounts;
using Microsoft.AspNetCore.Identity;

namespace Interview.Web.Accounts.Passwords.Blocklist;

/// <summary>Rejects common and easily guessed passwords, ignoring case.</summary>
internal sealed class PasswordBlocklist : IPasswordValidator<Account>
{
    /// <summary>The site's name, which is also its subject.</summary>
    private const string SiteName = "interview";

    /// <summary>Shorter words are part of many good passwords.</summary>
    private const int MinWordLength = 4;

    /// <summary>The characters that must remain after removing a guessable word, as in "interview2026".</summary>
    private const int MinRemainingLength = 6;

    private static readonly Lazy<FrozenSet<string>> Common = new(LoadCommonPasswords);

    private static readonly IdentityError CommonPasswordError = new()
    {
        Code = nameof(CommonPasswordError),
        Description = "This is one of the most common passwords, so attackers try it first. Choose another one.",
    };

    private static readonly IdentityError GuessableWordError = new()
    {
        Code = nameof(GuessableWordError),
        Description = "This password is too close to your email address or the name of this site. Choose another one.",
    };

    /// <inheritdoc/>
    public Task<IdentityResult> ValidateAsync(UserManager<Account> manager, Account user, string? password)
    {
        var error = FindError(password ?? "", user.Email ?? "");
        return Task.FromResult(error is null ? IdentityResult.Success : IdentityResult.Failed(error));
    }

    /// <summary>Reads one password per line, with any line endings.</summary>
    public static FrozenSet<string> Parse(string list) =>
        list.ReplaceLineEndings("\n").Split('\n').ToFrozenSet(StringComparer.OrdinalIgnoreCase);

    private static IdentityError? FindError(string password, string email)
    {
        if (Common.Value.Contains(password))
        {
            return CommonPasswordError;
        }

        string[] words = [SiteName, email, email.Split('@')[0]];
        var isGuessable = words.Any(
            word => word.Length >= MinWordLength && GetRemainingLength(password, word) < MinRemainingLength);
        return isGuessable ? GuessableWordError : null;
    }

    /// <summary>The password's length without a word, or its full length if it doesn't contain the word.</summary>
    private static int GetRemainingLength(string password, string word) =>
        password.Replace(word, "", StringComparison.OrdinalIgnoreCase).Length;

    private static FrozenSet<string> LoadCommonPasswords()
    {
        using var list = typeof(PasswordBlocklist).Assembly.GetManifestResourceStream(
            typeof(PasswordBlocklist), "common.txt")!;
        using var reader = new StreamReader(list);
        return Parse(reader.ReadToEnd());
    }
}

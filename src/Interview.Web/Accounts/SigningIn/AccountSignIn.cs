using System.Globalization;
using System.Security.Claims;
using Interview.Data.Accounts;
using Interview.Data.Hiring.Members;
using Interview.Data.Preferences;
using Interview.Web.Accounts.Access;
using Interview.Web.Accounts.Authenticators;
using Interview.Web.Accounts.Logging;
using Interview.Web.Accounts.Merging;
using Interview.Web.Accounts.Providers;
using Interview.Web.Accounts.Renewing;
using Interview.Web.Accounts.SecondFactors;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.Options;

namespace Interview.Web.Accounts.SigningIn;

/// <summary>
/// Signs users in. Every sign-in method merges the visitor's data into the account, records the sign-in, and replaces
/// the visitor's cookie with the account's.
/// </summary>
internal sealed class AccountSignIn : SignInManager<Account>
{
    private readonly SignIns _signIns;
    private readonly IFinishedDayKeeper _finishedDay;
    private readonly SavedSettings _settings;
    private readonly CookieValidator _cookieValidator;
    private readonly KnownBrowser _browser;
    private readonly UsedCodes _codes;
    private readonly JoinRules _joinRules;
    private readonly SecondFactorRule _secondFactorRule;
    private readonly SecondFactorSetup _setup;
    private readonly CompanySignInRule _companyRule;
    private readonly ProviderEmailSync _emailSync;
    private readonly TimeProvider _time;

    public AccountSignIn(
        UserManager<Account> accounts,
        IHttpContextAccessor context,
        IUserClaimsPrincipalFactory<Account> claims,
        IOptions<IdentityOptions> options,
        ILogger<AccountSignIn> logger,
        IAuthenticationSchemeProvider schemes,
        IUserConfirmation<Account> confirmation,
        SignIns signIns,
        IFinishedDayKeeper finishedDay,
        SavedSettings settings,
        CookieValidator cookieValidator,
        KnownBrowser browser,
        UsedCodes codes,
        JoinRules joinRules,
        SecondFactorRule rule,
        SecondFactorSetup setup,
        CompanySignInRule company,
        ProviderEmailSync emailSync,
        TimeProvider time)
        : base(accounts, context, claims, options, logger, schemes, confirmation)
    {
        _signIns = signIns;
        _finishedDay = finishedDay;
        _settings = settings;
        _cookieValidator = cookieValidator;
        _browser = browser;
        _codes = codes;
        _joinRules = joinRules;
        _secondFactorRule = rule;
        _setup = setup;
        _time = time;
        _companyRule = company;
        _emailSync = emailSync;
        AuthenticationScheme = CookieAuthenticationDefaults.AuthenticationScheme;
    }

    /// <summary>The URL of the second-factor page after a valid first factor, or null if none is needed.</summary>
    public string? NextStep { get; private set; }

    /// <summary>Why the sign-in wasn't allowed, as <see cref="SignInErrors"/> names it; otherwise null.</summary>
    public string? RefusalReason { get; private set; }

    /// <summary>The same reason as a form shows it, or null.</summary>
    public Refusal? Refusal => SignInErrors.Describe(RefusalReason) is { } text ? new Refusal.Invalid(text) : null;

    /// <summary>
    /// Signs in with a password, taking the same time whether or not the account exists. The form counts failures,
    /// since a count on the account would let anyone lock its owner out.
    /// </summary>
    public async Task<SignInResult> SignInWithPassword(string email, string password)
    {
        var account = await UserManager.FindByEmailAsync(email);
        if (account?.PasswordHash is null || await UserManager.IsLockedOutAsync(account))
        {
            // The hash is discarded. Computing it takes as long as checking a password would.
            UserManager.PasswordHasher.HashPassword(new Account(), password);
            return LogResult(SignInResult.Failed, account, "password");
        }

        var result = await PasswordSignInAsync(account, password, isPersistent: true, lockoutOnFailure: false);
        return LogResult(result, account, "password");
    }

    /// <summary>Verifies the second factor after a password: an authenticator code or a recovery code.</summary>
    public async Task<SignInResult> SignInWithCode(string code)
    {
        var account = await GetTwoFactorAuthenticationUserAsync();
        if (!TwoFactorCode.IsAuthenticatorCode(code))
        {
            return LogResult(await TwoFactorRecoveryCodeSignInAsync(code), account, "code");
        }

        var codeOrEmpty = await ConsumeCode(account, code);
        var result = await TwoFactorAuthenticatorSignInAsync(codeOrEmpty, isPersistent: true, rememberClient: false);
        return LogResult(result, account, "code");
    }

    /// <summary>Signs in the owner of a new account after they choose a password.</summary>
    public Task SignInNewAccount(Account account) => SignInOrTwoFactorAsync(account, isPersistent: true);

    /// <summary>Signs in a user who has passed both factors.</summary>
    public Task SignInWithBothFactors(Account account) =>
        SignInWithClaimsAsync(account, isPersistent: true, [SignInClaims.CreateMfaClaim()]);

    /// <inheritdoc/>
    public override async Task SignInWithClaimsAsync(
        Account user, AuthenticationProperties? authenticationProperties, IEnumerable<Claim> additionalClaims)
    {
        if (user.BlockedAt is not null)
        {
            return; // the account was blocked between two steps of the sign-in
        }

        var previousUserId = Context.User.GetVisitorId();
        var hasBothFactors = HasBothFactors(user, [.. additionalClaims]);
        var browser = BrowserName.Describe(Context.Request.Headers.UserAgent.ToString());
        var signIn = await _finishedDay.Merge(
            user.Id,
            previousUserId,
            () => _signIns.Begin(user.Id, previousUserId, Context.User.GetSignInId(), browser));
        var login = await GetExternalLoginInfoAsync();
        if (login is not null)
        {
            await _emailSync.Update(user, login);
            await _joinRules.Apply(signIn, login.LoginProvider, login.ProviderKey, login.Principal.FindVerifiedEmail());
        }

        Logger.SignedIn(user.Id, signIn);
        _cookieValidator.Invalidate(user.Id);
        _cookieValidator.Invalidate(previousUserId);
        Appearance.WriteCookie(Context, await _settings.Get(user.Id));
        if (user.Email is { } email)
        {
            _browser.Remember(Context, email);
        }

        var identity = CreateIdentity(user.Id, signIn, hasBothFactors);
        await AddCompanyClaims(identity, signIn, login);
        Context.User = new ClaimsPrincipal(identity);
        await Context.SignInAsync(AuthenticationScheme, Context.User, new() { IsPersistent = true });
    }

    /// <inheritdoc/>
    /// <remarks>Also cancels a pending merge, so that the browser's next user can't complete it.</remarks>
    public override async Task SignOutAsync()
    {
        await base.SignOutAsync();
        await Context.SignOutAsync(AccountMerge.Scheme);
    }

    /// <inheritdoc/>
    /// <remarks>Called for every first factor, and for passkeys, which count as both factors.</remarks>
    protected override async Task<SignInResult> SignInOrTwoFactorAsync(
        Account user, bool isPersistent, string? loginProvider = null, bool bypassTwoFactor = false)
    {
        if (user.BlockedAt is not null)
        {
            Logger.SignInBlocked(user.Id);
            RefusalReason = "blocked";
            return SignInResult.NotAllowed;
        }

        if (_companyRule.IsOn && !await HasCompanyLogin())
        {
            Logger.SignInFailed(user.Id, "sign-in method");
            RefusalReason = "company";
            return SignInResult.NotAllowed;
        }

        if (bypassTwoFactor)
        {
            await SignInWithBothFactors(user);
            return SignInResult.Success;
        }

        if (_secondFactorRule.IsOn && loginProvider is null && !await IsTwoFactorEnabledAsync(user))
        {
            // A visitor who registers keeps their ID, but their visitor cookie is no longer valid.
            _cookieValidator.Invalidate(user.Id);
            await _setup.Begin(user);
            NextStep = SecondFactorSetup.Page;
            return SignInResult.TwoFactorRequired;
        }

        var result = await base.SignInOrTwoFactorAsync(user, isPersistent, loginProvider, bypassTwoFactor);
        NextStep = result.RequiresTwoFactor ? "/account/code" : null;
        return result;
    }

    /// <summary>
    /// Whether this browser has just signed in at the company's provider. A password or passkey is accepted only then,
    /// so that users can connect or merge an older account.
    /// </summary>
    private async Task<bool> HasCompanyLogin() =>
        _companyRule.IsCompanyLogin(await GetExternalLoginInfoAsync())
        || (Context.User.HasCompanyClaim() && (await Context.AuthenticateAsync(AccountMerge.Scheme)).Succeeded);

    /// <summary>
    /// Marks a sign-in that came through the company's provider, or that replaces one that did. The replacement is due
    /// for renewal at the same time, so that changing a password can't put that off.
    /// </summary>
    private async Task AddCompanyClaims(ClaimsIdentity identity, Guid signIn, ExternalLoginInfo? login)
    {
        string? provider;
        if (_companyRule.IsOn && _companyRule.IsCompanyLogin(login))
        {
            provider = login!.LoginProvider;
        }
        else if (Context.User.HasCompanyClaim() && Context.Features.Get<CompanySession>() is { } replaced)
        {
            provider = replaced.User.FindCompanyProvider();
            await _signIns.SetRenewalTime(signIn, replaced.RenewedAt);
        }
        else
        {
            return;
        }

        identity.AddClaim(SignInClaims.CreateCompanyClaim());
        if (provider is not null)
        {
            identity.AddClaim(SignInClaims.CreateProviderClaim(provider));
        }
    }

    private ClaimsIdentity CreateIdentity(Guid account, Guid signIn, bool hasBothFactors)
    {
        var identity = new ClaimsIdentity("account");
        identity.AddClaim(new Claim(ClaimTypes.NameIdentifier, account.ToString()));
        identity.AddClaim(new Claim(ClaimTypes.Sid, signIn.ToString()));
        identity.AddClaim(new Claim(
            ClaimTypes.AuthenticationInstant,
            _time.GetUtcNow().ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture)));
        if (hasBothFactors)
        {
            identity.AddClaim(SignInClaims.CreateMfaClaim());
        }

        return identity;
    }

    /// <summary>
    /// Determines whether a sign-in used two factors, or refreshes one that did. An external provider counts as both,
    /// because the operator chose to trust its policy.
    /// </summary>
    private bool HasBothFactors(Account account, Claim[] claims)
    {
        var isRefresh = claims.Length == 0;
        if (isRefresh)
        {
            return Context.User.GetVisitorId() == account.Id && Context.User.HasBothFactors();
        }

        return claims.Any(claim => SignInClaims.IsMfaClaim(claim) || claim.Type == ClaimTypes.AuthenticationMethod);
    }

    /// <summary>
    /// Returns the code if it's valid and unused, and otherwise an empty string. Only a valid code is consumed, so one
    /// sent a moment too early can be resent.
    /// </summary>
    private async Task<string> ConsumeCode(Account? account, string code)
    {
        var provider = Options.Tokens.AuthenticatorTokenProvider;
        if (account is null || !await UserManager.VerifyTwoFactorTokenAsync(account, provider, code))
        {
            return "";
        }

        var result = await _codes.Use(account.Id, code);
        return result is Done ? code : "";
    }

    private SignInResult LogResult(SignInResult result, Account? account, string factor)
    {
        if (result is { Succeeded: false, RequiresTwoFactor: false, IsNotAllowed: false })
        {
            Logger.SignInFailed(account?.Id, factor);
        }

        return result;
    }
}

using Interview.Data.Accounts;
using Interview.Web.Accounts.Access;
using Interview.Web.Accounts.Authenticators;
using Interview.Web.Accounts.EmailAddresses;
using Interview.Web.Accounts.Emails;
using Interview.Web.Accounts.Forms;
using Interview.Web.Accounts.Logging;
using Interview.Web.Accounts.Merging;
using Interview.Web.Accounts.Passkeys;
using Interview.Web.Accounts.Passwords;
using Interview.Web.Accounts.Passwords.Blocklist;
using Interview.Web.Accounts.Providers;
using Interview.Web.Accounts.Registering;
using Interview.Web.Accounts.Renewing;
using Interview.Web.Accounts.SecondFactors;
using Interview.Web.Accounts.SigningIn;
using Interview.Web.Shared.Configuration;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Components.Server.Circuits;
using Microsoft.AspNetCore.Identity;

namespace Interview.Web.Accounts;

/// <summary>Registers the account services and endpoints.</summary>
internal static class AccountServices
{
    /// <summary>OWASP's recommendation for PBKDF2 with SHA-512.</summary>
    private const int PasswordHashIterations = 210_000;

    private static readonly TimeSpan StepLifetime = TimeSpan.FromMinutes(10);

    public static IServiceCollection AddAccounts(
        this IServiceCollection services, IConfiguration configuration, IHostEnvironment environment)
    {
        var newVisitorsPerHour = NewVisitorLimit.ReadPerHour(configuration);
        services.AddSingleton(_ => new NewVisitorLimit(newVisitorsPerHour));
        services.AddIdentityCore<Account>(ConfigureIdentity)
            .AddUserManager<LoggingUserManager>()
            .AddPasswordValidator<PasswordBlocklist>()
            .AddSignInManager<AccountSignIn>()
            .AddDefaultTokenProviders()
            .AddTokenProvider<TotpTokenProvider>(TokenOptions.DefaultAuthenticatorProvider);
        services.AddScoped(provider => (AccountSignIn)provider.GetRequiredService<SignInManager<Account>>())
            .AddScoped<AccountSignOut>()
            .AddScoped<AccountPasskeys>()
            .AddScoped<Registration>()
            .AddScoped<PasswordReset>()
            .AddScoped<EmailChange>()
            .AddScoped<Authenticator>()
            .AddScoped<SecondFactorSetup>()
            .AddSingleton(SecondFactorRule.Read(configuration))
            .AddSingleton(SignInRule.Read(configuration))
            .AddScoped<ProviderSignIn>()
            .AddScoped<ProviderEmailSync>()
            .AddScoped<CompanyRenewal>()
            .AddScoped<AccountMerge>()
            .AddScoped<CircuitTeamAccess>()
            .AddScoped<CircuitHandler, SignInCircuitHandler>()
            .AddSingleton<CookieValidator>()
            .AddSingleton<KnownBrowser>()
            .AddSingleton<AccountRateLimiter>()
            .AddAuthorizationBuilder().AddPolicy(SignInClaims.RecentSignInPolicy, policy => policy
                .RequireAuthenticatedUser()
                .RequireAssertion(context => context.User.IsSignedInRecently(
                    ((HttpContext)context.Resource!).RequestServices.GetRequiredService<TimeProvider>())));
        services.Configure<PasswordHasherOptions>(hasher => hasher.IterationCount = PasswordHashIterations)
            .Configure<DataProtectionTokenProviderOptions>(links => links.TokenLifespan = TimeSpan.FromHours(3))
            .Configure<IdentityPasskeyOptions>(passkeys => PasskeyRules.Apply(passkeys, SiteUrl.Read(configuration)));
        services.AddSignInSteps(configuration);
        return services.AddEmails(configuration, environment);
    }

    public static void MapAccounts(this IEndpointRouteBuilder routes)
    {
        routes.MapPasskeys();
        routes.MapProviders();
        RenewalEndpoint.Map(routes);
    }

    /// <summary>Adds the providers, and the cookies that last from one step of a sign-in to the next.</summary>
    private static void AddSignInSteps(this IServiceCollection services, IConfiguration configuration) =>
        services.AddAuthentication()
            .AddCookie(IdentityConstants.TwoFactorUserIdScheme, cookie => ConfigureCookie(cookie, "interview-step"))
            .AddCookie(SecondFactorSetup.Scheme, cookie => ConfigureCookie(cookie, "interview-factor"))
            .AddCookie(AccountMerge.Scheme, cookie => ConfigureCookie(cookie, "interview-merge"))
            .AddCookie(IdentityConstants.ExternalScheme, cookie => ConfigureCookie(cookie, "interview-provider"))
            .AddProviders(configuration);

    private static IServiceCollection AddEmails(
        this IServiceCollection services, IConfiguration configuration, IHostEnvironment environment)
    {
        var transport = CreateEmailTransport(configuration, environment);
        if (transport is not null)
        {
            services.AddSingleton(transport);
        }

        var signUp = SignUpRule.Read(configuration, sendsEmails: transport is not null);
        return services
            .AddSingleton(SiteUrl.Read(configuration))
            .AddSingleton(signUp)
            .AddSingleton(new CompanySignInRule(configuration, signUp))
            .AddSingleton<EmailOutbox>()
            .AddHostedService<EmailDeliveryService>()
            .AddScoped<AccountEmails>();
    }

    private static IEmailTransport? CreateEmailTransport(IConfiguration configuration, IHostEnvironment environment)
    {
        if (EmailSettings.Read(configuration) is { } server)
        {
            return new SmtpEmailTransport(server);
        }

        if (configuration["Mail:Folder"] is { } folder)
        {
            return new FolderEmailTransport(configuration.ResolvePath(folder));
        }

        return environment.IsDevelopment() ? new FolderEmailTransport(configuration.ResolvePath("mails")) : null;
    }

    private static void ConfigureIdentity(IdentityOptions identity)
    {
        identity.Stores.SchemaVersion = IdentitySchemaVersions.Version3;
        identity.Password = new PasswordOptions
        {
            RequiredLength = 10,
            RequiredUniqueChars = 5,
            RequireDigit = false,
            RequireLowercase = false,
            RequireNonAlphanumeric = false,
            RequireUppercase = false,
        };
        identity.Lockout.MaxFailedAccessAttempts = 10;
        identity.Lockout.DefaultLockoutTimeSpan = TimeSpan.FromMinutes(15);
    }

    private static void ConfigureCookie(
        Microsoft.AspNetCore.Authentication.Cookies.CookieAuthenticationOptions cookie, string name)
    {
        cookie.Cookie = new HostCookie(name);
        cookie.ExpireTimeSpan = StepLifetime;
        cookie.SlidingExpiration = false;
    }
}

using Interview.Architecture.Tests;
using Interview.Web.Accounts;
using Interview.Web.Accounts.Access;
using Interview.Web.Accounts.Emails;
using Interview.Web.Accounts.Providers;
using Interview.Web.Accounts.SecondFactors;
using Interview.Web.Hiring;
using Interview.Web.Hiring.Api.Trackers;
using Interview.Web.Hiring.Webhooks;
using Interview.Web.Interviews.Ai;
using Interview.Web.Interviews.Partners;
using Interview.Web.Interviews.Speech;
using Interview.Web.Library.Questions.Own;
using Interview.Web.Shared.Configuration;
using Interview.Web.Shared.Content;
using Interview.Web.Shared.Visitors;
using Interview.Web.Site.Curating;
using Interview.Web.Site.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Promises;

/// <summary>
/// Checks each listed setting's default and one other value. Add a line for each new setting. These tests only read
/// configuration, and never start or contact a server.
/// </summary>
public sealed class PromisedSettingTests
{
    private static readonly string[] Lines = Promised.Entries("settings.txt");

    [Fact]
    public void Every_setting_of_a_release_still_has_its_default_and_takes_effect() =>
        Promised.StillWorks("settings.txt", [], line =>
        {
            var (key, usual, other) = Parts(line);
            var unset = Read(key, value: null);
            return (usual == "nothing" || Read(key, usual) == unset) && Read(key, other) != unset;
        });

    [Fact]
    public void A_provider_still_sends_people_back_to_the_address_that_is_registered_there() =>
        Assert.Equal("/account/callback/github", new ProviderSettings { Name = "GitHub" }.Callback);

    private static (string Key, string Usual, string Other) Parts(string line)
    {
        var (key, values) = (line.Split(" = ")[0], line.Split(" = ")[1].Split(", or else "));
        return (key, values[0], values[1]);
    }

    /// <summary>
    /// Returns a setting's effective value when it's set or omitted, with all other settings present.
    /// </summary>
    private static string Read(string key, string? value)
    {
        // Emails go to a folder only if no server is configured.
        var others = Lines.Select(Parts).Where(item => item.Usual == "nothing"
            && item.Key != key && (item.Key, key) != ("Mail:Host", "Mail:Folder"));
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions { EnvironmentName = "Production" });
        builder.Configuration
            .AddJsonFile(Path.Combine(AppContext.BaseDirectory, "appsettings.json"))
            .AddInMemoryCollection(others.ToDictionary(other => other.Key, other => (string?)other.Other));
        if (value is not null)
        {
            builder.Configuration[key] = value;
        }

        var settings = builder.Configuration;
        Func<object?>[] readings =
        [
            () => settings.GetDatabaseOptions(),
            () => string.Join(' ', new ContentSource(settings).Folders),
            () => settings.LoadsContentOnDemand(),
            () => BackupSettings.Read(settings),
            () => EmailSettings.Read(settings),
            () => SiteUrl.Read(settings),
            () => AshbyUrl.Read(settings),
            () => settings.GetVisitorRetention(),
            () => settings.GetMetricsToken(),
            () => settings.HstsIncludesSubDomains(),
            () => SecondFactorRule.Read(settings),
            () => (SignInRule.Read(settings), SignUpRule.Read(settings, sendsEmails: true)),
            () => string.Join(' ', CuratorAuthorizer.ListEmails(settings)),
            () => string.Join(' ', OperatorAuthorizer.ReadConfiguredEmails(settings)),
            () => TeamServices.ReadReservedPolicy(settings).AllowsAll,
            () => PartnerSettings.Read(settings),
            () => AiServices.ReadSettings(settings),
            () => AiServices.ReadSettings(new ConfigurationBuilder().AddConfiguration(settings)
                .AddInMemoryCollection([new("Interviewer:Endpoint", "http://model.example/v1")]).Build()),
            () => AiRateLimiter.ReadRoundsPerHour(settings),
            () => NewVisitorLimit.ReadPerHour(settings),
            () => SpeechSettings.Load(settings),
            () => VirusScanner.ReadEndpoint(settings),
            () => WebhookUrlPolicy.Read(settings).Parse("http://interview.example"),
            () => string.Join('\n', ProviderSettings.ReadAll(settings)),
            () => Note(builder),
        ];
        return string.Join('\n', readings.Select(FormatValue));
    }

    /// <summary>Returns the destination of emails that aren't sent.</summary>
    private static string? Note(WebApplicationBuilder builder)
    {
        builder.Services.AddLogging().AddAccounts(builder.Configuration, builder.Environment);
        using var services = builder.Services.BuildServiceProvider();
        return services.GetService<IEmailTransport>()?.Note;
    }

    private static string FormatValue(Func<object?> reading)
    {
        try
        {
            return $"{reading()}";
        }
        catch (SettingException refused)
        {
            return refused.Message;
        }
    }
}

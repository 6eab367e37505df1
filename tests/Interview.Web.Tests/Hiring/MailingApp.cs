using System.Net;
using Interview.Data.Emails;
using Interview.Web.Hiring.Messages;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

/// <summary>The app with the whole bank and a mail server, where the test takes the emails out of the queue.</summary>
public sealed class MailingApp : AppWithClock
{
    private readonly MailServer _smtp = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>Returns all emails that are due, including team notifications.</summary>
    internal async Task<List<Email>> Emails()
    {
        await Services.GetRequiredService<TeamEmails>().SendDue(Cancel);
        var (queue, emails) = (Services.GetRequiredService<EmailQueue>(), new List<Email>());
        while (await queue.Take(Cancel) is { } due)
        {
            emails.Add(due.Email!);
            await queue.RecordOutcome(due.Id, EmailState.Sent, Cancel);
        }

        return emails;
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _smtp.Dispose();
    }

    /// <summary>Creates an account using the emailed link. Discards emails from earlier tests.</summary>
    internal async Task<(Member Member, string Address)> Register()
    {
        var (browser, address) = (CreateClient(), Owner.NewAddress());
        using var asked = await browser.Submit("/account/register", "main form", ("email", address));
        var link = (await Emails()).Single(email => email.Address == address).Text.Split('\n')[2];
        using var made = await browser.Submit(new Uri(link).PathAndQuery, "main form", ("password", Owner.Password));
        Assert.Equal(HttpStatusCode.Redirect, made.StatusCode);
        return (await Member.FindByEmail(this, browser, address), address);
    }

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        base.ConfigureWebHost(builder);
        _smtp.Serve(builder);
    }
}

using System.Net;
using Interview.Data.Emails;
using Interview.Web.Accounts.Emails;
using Interview.Web.Hiring.Messages;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using MimeKit;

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
        return await Services.TakeEmails();
    }

    /// <summary>Tries to send the emails that are due while the mail server is down.</summary>
    internal async Task FailToDeliver()
    {
        _smtp.Refusals["MAIL FROM"] = "421 try again later";
        Assert.False(await Services.GetRequiredService<EmailOutbox>().SendDue(Cancel));
        _smtp.Refusals.Clear();
    }

    /// <summary>Waits for any retry, sends the queued emails, and returns those that the mail server got.</summary>
    internal async Task<List<MimeMessage>> Deliver()
    {
        Pass(TimeSpan.FromMinutes(30));
        Assert.True(await Services.GetRequiredService<EmailOutbox>().SendDue(Cancel));
        return [.. _smtp.TakeAll()];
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

using Interview.Data.Emails;
using Interview.Web.Shared.Configuration;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.Options;

namespace Interview.Web.Accounts.Emails;

/// <summary>The complete set of account emails. Each is retried for as long as its link is valid.</summary>
public sealed class AccountEmails(
    EmailOutbox outbox, SiteUrl site, IOptions<DataProtectionTokenProviderOptions> links, IHttpContextAccessor context)
{
    /// <summary>Emails a link for creating an account.</summary>
    internal Task SendRegistrationLink(string address, string page, TimeSpan lifetime) => outbox.Send(
        BuildEmail(
            address,
            "Finish creating your account",
            "Someone, probably you, wants to create an account with this email address. Choose a password to finish.",
            BuildLink("Choose a password", page),
            "The link works for one day. If it wasn't you, ignore this email: there is no account yet."),
        account: null,
        lifetime);

    /// <summary>Tells a user who registers again that they already have an account.</summary>
    internal Task SendAlreadyRegistered(Guid account, string address) => outbox.Send(
        BuildEmail(
            address,
            "You have an account",
            "Someone, probably you, tried to create an account with this email address. You already have one.",
            BuildLink("Sign in", "/account/sign-in"),
            "If you forgot your password, you can reset it there."),
        account,
        EmailQueue.MaxLifetime);

    /// <summary>Emails a link for choosing a new password.</summary>
    internal Task SendPasswordReset(Guid account, string address, string page) => outbox.Send(
        BuildEmail(
            address,
            "Choose a new password",
            "Someone, probably you, asked to reset your password.",
            BuildLink("Choose a new password", page),
            "The link works once, within three hours. If you didn't ask for it, ignore this email."),
        account,
        links.Value.TokenLifespan);

    /// <summary>Emails a link for confirming a new email address.</summary>
    internal Task SendConfirmationLink(Guid account, string address, string page) => outbox.Send(
        BuildEmail(
            address,
            "Confirm your email address",
            "Confirm that you want to use this email address for your account.",
            BuildLink("Confirm email address", page),
            "The link works for three hours. If you didn't ask for it, ignore this email."),
        account,
        links.Value.TokenLifespan);

    /// <summary>Notifies the old email address that it has been replaced.</summary>
    internal Task SendEmailChanged(Guid account, string before) => outbox.Send(
        BuildEmail(
            before,
            "Your email address was changed",
            "Someone, probably you, changed the email address on your account.",
            BuildLink("Open your account", "/account"),
            "Emails about your account go to the new address from now on. If it wasn't you, reply to this email: "
            + "it reaches the people who run this site."),
        account,
        EmailQueue.MaxLifetime);

    /// <inheritdoc cref="EmailOutbox.SimulateSend"/>
    internal Task SimulateSend() => outbox.SimulateSend();

    private static Email BuildEmail(string address, string subject, string intro, EmailLink link, string closing) =>
        new(
            address,
            $"{subject} ({EmailLayout.SiteName})",
            $"{intro}\n\n{link.Address}\n\n{closing}\n")
        {
            Links = [link],
        };

    private EmailLink BuildLink(string label, string page) =>
        new(label, site.ToAbsolute(page, context.HttpContext!.Request));
}

using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using System.Threading.Channels;
using Interview.Data.Emails;
using MimeKit;

namespace Interview.Web.Accounts.Emails;

/// <summary>Sends emails in the background, so a page waits for the database but never for a mail server.</summary>
public sealed class EmailOutbox(
    EmailQueue queue, IEmailWriter writer, ILogger<EmailOutbox> log, IEmailTransport? delivery = null)
{
    /// <summary>An attempt ends well before another node can claim its email.</summary>
    private static readonly TimeSpan SendTimeout = EmailQueue.Lease / 2;

    private readonly Channel<bool> _signal = Channel.CreateBounded<bool>(1);
    private int _failedCount;
    private long _failedAt;

    /// <summary>Whether emails go anywhere. A folder is enough for trying out links to one's own account.</summary>
    public bool IsConfigured => delivery is not null;

    /// <summary>Whether emails reach other people, which those in a folder don't.</summary>
    public bool HasMailServer => delivery is not (null or FolderEmailTransport);

    /// <summary>The number of emails that were rejected or abandoned in this process.</summary>
    public int FailedCount => Volatile.Read(ref _failedCount);

    /// <summary>The time since an email was last rejected or abandoned, or null if none was.</summary>
    public TimeSpan? TimeSinceFailure =>
        FailedCount > 0 ? Stopwatch.GetElapsedTime(Volatile.Read(ref _failedAt)) : null;

    /// <summary>A notice that tells developers where emails go, or null if there's nothing to report.</summary>
    public string? Note => delivery?.Note;

    /// <inheritdoc cref="EmailQueue.Add"/>
    internal async Task Send(Email email, Guid? account, TimeSpan lifetime)
    {
        if (!IsConfigured)
        {
            throw new InvalidOperationException("No mail server is set.");
        }

        await queue.Add(email, account, lifetime);
        Signal();
    }

    /// <summary>Takes as long as a real send, so that response times don't reveal who has an account.</summary>
    internal Task SimulateSend() => queue.SimulateAdd();

    /// <summary>Signals that the database may have new emails.</summary>
    internal void Signal() => _signal.Writer.TryWrite(true);

    /// <summary>Completes when the database may have new emails.</summary>
    internal Task WaitForSignal(CancellationToken cancel) => _signal.Reader.ReadAsync(cancel).AsTask();

    /// <summary>Sends the due emails one at a time. Returns false if sending should pause.</summary>
    /// <param name="cancel">Takes effect only between emails, because an interrupted email might arrive twice.</param>
    internal async Task<bool> SendDue(CancellationToken cancel)
    {
        while (!cancel.IsCancellationRequested && await queue.Take(CancellationToken.None) is { } due)
        {
            var (state, canContinue) = await TrySend(due);
            await queue.RecordOutcome(due, state, CancellationToken.None);
            if (state is EmailState.Refused or EmailState.GivenUp)
            {
                Volatile.Write(ref _failedAt, Stopwatch.GetTimestamp());
                Interlocked.Increment(ref _failedCount);
            }

            if (!canContinue)
            {
                return false;
            }
        }

        return true;
    }

    private async Task<(EmailState State, bool CanContinue)> TrySend(DueEmail due)
    {
        if (due.Content is null)
        {
            log.LogWarning("An email expired before the mail server accepted it.");
            return (EmailState.GivenUp, true);
        }

        if (await writer.Write(due.Content, CancellationToken.None) is not { } email)
        {
            return (EmailState.NoServer, true);
        }

        try
        {
            using var timeout = new CancellationTokenSource(SendTimeout);
            using var mail = BuildMessage(due.Id, email);
            await delivery!.Send(mail, timeout.Token);
            return (HasMailServer ? EmailState.Sent : EmailState.NoServer, true);
        }
        catch (Exception reason)
        {
            // A server may quote the address, which must stay out of the log.
            var reply = reason.Message.Replace(email.Address, "…", StringComparison.OrdinalIgnoreCase);
            var outcome = SmtpErrors.Classify(reason, reply);
            log.LogWarning("An email couldn't be sent ({State}): {Reason}", outcome.State, reply);
            return outcome;
        }
    }

    private MimeMessage BuildMessage(Guid id, Email email)
    {
        var site = delivery!.From;
        var textHash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(email.Text)).AsSpan(0, 4));
        var mail = new MimeMessage
        {
            Subject = email.Subject,
            Body = new MultipartAlternative
            {
                new TextPart("plain") { Text = email.Text },
                new TextPart("html") { Text = EmailLayout.RenderHtml(email) },
            },

            // Unlike the default, this ID doesn't contain this machine's name. It changes only with the text, so that a
            // mailbox drops an attempt that repeats an earlier one, but not one with newer facts.
            MessageId = $"{id:n}.{textHash}@{site.Domain}",
            From = { new MailboxAddress(EmailLayout.FormatSender(email, site.Name), site.Address) },
            To = { new MailboxAddress("", email.Address) },
        };
        if (MailboxAddress.TryParse(email.ReplyTo ?? "", out var contact))
        {
            mail.ReplyTo.Add(contact);
        }

        if (email.Unsubscribe is { } unsubscribe)
        {
            mail.Headers.Add(HeaderId.ListUnsubscribe, $"<{unsubscribe}>");
            mail.Headers.Add(HeaderId.ListUnsubscribePost, "List-Unsubscribe=One-Click");
        }

        return mail;
    }
}

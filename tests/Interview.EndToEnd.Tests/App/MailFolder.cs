using System.Text.RegularExpressions;
using MimeKit;

namespace Interview.EndToEnd.Tests.App;

/// <summary>The folder where the app writes its emails.</summary>
internal sealed partial record MailFolder(string Path)
{
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(30);

    /// <summary>Waits for an email with the given recipient and subject text, and returns its link.</summary>
    public async Task<string> Link(string address, string subject)
    {
        using var late = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        late.CancelAfter(WaitTimeout);
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        while (true)
        {
            if (Find(address, subject) is { TextBody: { } text })
            {
                return Address().Match(text).Value;
            }

            await timer.WaitForNextTickAsync(late.Token);
        }
    }

    private MimeMessage? Find(string address, string subject) => Directory.Exists(Path)
        ? Directory.GetFiles(Path).Select(Read).FirstOrDefault(mail =>
            mail?.To.Mailboxes.SingleOrDefault()?.Address == address
            && mail.Subject?.Contains(subject, StringComparison.Ordinal) is true)
        : null;

    /// <summary>Returns the email, or null if it's still being written.</summary>
    private static MimeMessage? Read(string file)
    {
        try
        {
            return MimeMessage.Load(file);
        }
        catch (Exception reason) when (reason is FormatException or IOException)
        {
            return null;
        }
    }

    [GeneratedRegex(@"https?://\S+", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Address();
}

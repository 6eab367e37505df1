using System.Text.RegularExpressions;
using Interview.Data.Emails;
using MailKit.Net.Smtp;

namespace Interview.Web.Accounts.Emails;

/// <summary>Distinguishes errors that affect one email from sender account errors, which affect all.</summary>
/// <remarks>Servers answer 5xx to both, so the command, the enhanced status code, and the text decide.</remarks>
internal static partial class SmtpErrors
{
    /// <summary>Some servers check the sender, its quota, and its right to relay only at RCPT TO.</summary>
    [GeneratedRegex(
        @"^5\.(1\.[78]|4\.5)\b|\b(sender|sending|relay(ing| access| not)|to relay|client host|authenticat\w+)\b",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000)]
    private static partial Regex SenderProblem { get; }

    /// <summary>A bad recipient, a message that's too large, or content that the server won't take.</summary>
    [GeneratedRegex(
        @"^5\.(1\.([1-36]|10)|2\.3|3\.4|6\.\d+)\b|\b(spam|virus)\b",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000)]
    private static partial Regex MessageProblem { get; }

    /// <summary>Decides what happens to the email, and whether the queue continues or pauses.</summary>
    /// <param name="error">Why sending failed.</param>
    /// <param name="reply">Its message without the recipient's address, which could contain any word.</param>
    public static (EmailState State, bool CanContinue) Classify(Exception error, string reply) => error switch
    {
        SmtpCommandException smtp when AffectsOneEmail(smtp, reply) =>
            (IsPermanent(smtp) ? EmailState.Refused : EmailState.Delayed, true),
        FormatException => (EmailState.Refused, true),
        _ => (EmailState.Delayed, false),
    };

    private static bool IsPermanent(SmtpCommandException error) => (int)error.StatusCode >= 500;

    private static bool AffectsOneEmail(SmtpCommandException error, string reply) => error.ErrorCode switch
    {
        SmtpErrorCode.RecipientNotAccepted => !SenderProblem.IsMatch(reply),
        SmtpErrorCode.MessageNotAccepted => MessageProblem.IsMatch(reply) && !SenderProblem.IsMatch(reply),
        _ => false,
    };
}

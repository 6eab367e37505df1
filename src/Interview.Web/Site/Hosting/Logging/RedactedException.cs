using System.Diagnostics.CodeAnalysis;

namespace Interview.Web.Site.Hosting.Logging;

/// <summary>Stands in the log for an exception whose text has the key of a private link. It's never thrown.</summary>
[SuppressMessage("Design", "CA1032", Justification = "It only ever replaces another exception.")]
[SuppressMessage("Design", "CA1064", Justification = "No code catches it.")]
[SuppressMessage("Roslynator", "RCS1194", Justification = "It only ever replaces another exception.")]
internal sealed class RedactedException(string message, string text) : Exception(message)
{
    /// <summary>Returns the exception itself unless it, or one that caused it, has a key.</summary>
    public static Exception? ReplaceIfNeeded(Exception? exception)
    {
        if (exception is null)
        {
            return null;
        }

        var text = exception.ToString();
        var redacted = LinkRedactor.Redact(text);
        return redacted == text ? exception : new RedactedException(LinkRedactor.Redact(exception.Message), redacted);
    }

    /// <summary>Returns the original's type, message, causes, and stack trace.</summary>
    public override string ToString() => text;
}

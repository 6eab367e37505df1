using Interview.Data;
using Interview.Web.Shared.Configuration;

namespace Interview.Web.Site.Hosting;

/// <summary>Converts startup exceptions to messages for the operator.</summary>
public static class StartupFailure
{
    /// <summary>Returns a one-line explanation and remedy, or null if the failure is a bug.</summary>
    public static string? Explain(Exception failure) => failure switch
    {
        SettingException or DatabaseUnavailableException or IOException or UnauthorizedAccessException =>
            FormatMessage(failure.Message),

        // A settings file has invalid JSON. The innermost exception has the line number.
        InvalidDataException { InnerException: { } reason } =>
            FormatMessage($"{failure.Message} {reason.GetBaseException().Message}"),
        _ => null,
    };

    private static string FormatMessage(string reason) => $"Interview cannot start: {reason.ReplaceLineEndings(" ")}";
}

using System.Globalization;

namespace Interview.Web.Shared.Configuration;

/// <summary>Reads numeric settings.</summary>
internal static class NumberSettings
{
    private const int MaxLimit = 1_000_000;

    /// <summary>Reads a limit from 1 to 1,000,000.</summary>
    /// <exception cref="SettingException">It's set to anything else.</exception>
    public static int GetLimit(this IConfiguration configuration, string key, int defaultValue)
    {
        var text = configuration[key];
        if (string.IsNullOrEmpty(text))
        {
            return defaultValue;
        }

        if (int.TryParse(text, CultureInfo.InvariantCulture, out var limit) && limit is >= 1 and <= MaxLimit)
        {
            return limit;
        }

        throw new SettingException($"{key} is \"{text}\"; it should be a number from 1 to {MaxLimit}.");
    }
}

using System.Collections.Frozen;

namespace Interview.Web.Site.Hosting;

/// <summary>Finds unknown keys in our configuration sections, since a typo would otherwise be ignored.</summary>
internal static class SettingNameChecker
{
    private const string Providers = "Providers";
    private const int MaxEditDistance = 2;

    /// <summary>The settings of each section.</summary>
    public static readonly FrozenDictionary<string, string[]> Known = new Dictionary<string, string[]>(
        StringComparer.OrdinalIgnoreCase)
    {
        ["Backups"] = ["Folder", "Keep"],
        ["ConnectionStrings"] = ["Interview"],
        ["Content"] = ["Extra", "LoadOnDemand", "Path"],
        ["Database"] = ["BackupFolder", "Provider"],
        ["Interview"] = ["Folder"],
        ["Interviewer"] =
        [
            "AllowHttp", "Endpoint", "Key", "Model", "ReasoningEffort", "RoundsPerHour", "Timeout",
            "SpeechEndpoint", "SpeechKey", "TranscriptionModel",
        ],
        ["Mail"] = ["Encryption", "Folder", "From", "Host", "Password", "Port", "User"],
        ["Metrics"] = ["Token"],
        [Providers] =
        [
            "Authority", "AuthorizationEndpoint", "ClientId", "ClientSecret", "Title", "TokenEndpoint", "UserEndpoint",
            "TokenEndpointAuthMethod", "UserKey", "VerifiesEmails",
        ],
        ["Retention"] = ["VisitorDays"],
        ["Site"] =
        [
            "Address", "Curators", "HstsIncludeSubDomains", "MeetingLink", "NewVisitorsPerHour", "Operators",
            "Partners", "RequireCompanySignIn", "RequireSecondFactor", "RequireSignIn", "ReservedQuestionTeams",
            "SignUp",
        ],
        ["Uploads"] = ["VirusScanner"],
        ["Webhooks"] = ["AllowPrivateNetworks", "AshbyAddress"],
    }.ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);

    /// <summary>A line for each unknown key, with the key that was probably intended.</summary>
    public static IEnumerable<string> DescribeUnknownKeys(IConfiguration configuration)
    {
        // Every environment variable is also a section, so check only sections with children.
        foreach (var section in configuration.GetChildren().Where(section => section.GetChildren().Any()))
        {
            if (!Known.TryGetValue(section.Key, out var names))
            {
                if (FindClosest(section.Key, Known.Keys) is { } suggestion)
                {
                    yield return FormatWarning(section, suggestion);
                }

                continue;
            }

            // Provider settings are nested under each provider's name.
            var settings = section.Key.Equals(Providers, StringComparison.OrdinalIgnoreCase)
                ? section.GetChildren().SelectMany(provider => provider.GetChildren())
                : section.GetChildren();
            foreach (var setting in settings.Where(item => !names.Contains(item.Key, StringComparer.OrdinalIgnoreCase)))
            {
                yield return FormatWarning(setting, FindClosest(setting.Key, names));
            }
        }
    }

    private static string FormatWarning(IConfigurationSection unknown, string? suggestion)
    {
        if (suggestion is null)
        {
            return $"There is no setting {unknown.Path}. It has no effect.";
        }

        var parent = unknown.Path[..^unknown.Key.Length];
        return $"There is no setting {unknown.Path}. Did you mean {parent}{suggestion}?";
    }

    private static string? FindClosest(string name, IEnumerable<string> names) => names
        .Select(known => (Name: known, Edits: ComputeEditDistance(name.ToUpperInvariant(), known.ToUpperInvariant())))
        .Where(known => known.Edits <= MaxEditDistance)
        .OrderBy(known => known.Edits)
        .Select(known => known.Name)
        .FirstOrDefault();

    /// <summary>The number of insertions, deletions, or substitutions that turn one word into the other.</summary>
    private static int ComputeEditDistance(string word, string other)
    {
        var previousRow = Enumerable.Range(0, other.Length + 1).ToArray();
        for (var i = 1; i <= word.Length; i++)
        {
            var row = new int[other.Length + 1];
            row[0] = i;
            for (var j = 1; j <= other.Length; j++)
            {
                var substitution = previousRow[j - 1] + (word[i - 1] == other[j - 1] ? 0 : 1);
                var deletion = previousRow[j] + 1;
                var insertion = row[j - 1] + 1;
                row[j] = Math.Min(substitution, Math.Min(deletion, insertion));
            }

            previousRow = row;
        }

        return previousRow[^1];
    }
}

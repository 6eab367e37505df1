using System.Collections.Immutable;
using System.Globalization;
using Interview.Data.Preferences;
using Interview.Mocks.Sessions;
using Interview.Practice.Memory;
using Interview.Web.Shared;

namespace Interview.Web.Study.Preferences;

/// <summary>Settings as the form sends them. A field that it leaves out keeps its value.</summary>
/// <remarks>Fields are bound as text, so that invalid values get our own error messages.</remarks>
internal sealed class SettingsForm
{
    /// <summary>The minimum desired retention, in percent.</summary>
    public static readonly int MinRetentionPercent = ToPercent(SpacedRepetition.MinRetention);

    /// <summary>The maximum desired retention, in percent.</summary>
    public static readonly int MaxRetentionPercent = ToPercent(SpacedRepetition.MaxRetention);

    public string? Theme { get; set; }
    public string? Motion { get; set; }
    public string? Keys { get; set; }
    public string? Certainty { get; set; }
    public string? Emails { get; set; }
    public string? Level { get; set; }
    public string? Retention { get; set; }
    public string? Zone { get; set; }

    /// <summary>Parses the submitted settings. An invalid field keeps its value and gets an error message.</summary>
    public (LearnerSettings Settings, ImmutableArray<string> Problems) ToSettings(LearnerSettings before)
    {
        var settings = before with
        {
            Theme = FormText.ParseEnum<Theme>(Theme) ?? before.Theme,
            Motion = FormText.ParseEnum<Motion>(Motion) ?? before.Motion,
            IgnoresSingleKeys = Keys is null ? before.IgnoresSingleKeys : Keys == "off",
            AsksConfidence = Certainty is null ? before.AsksConfidence : Certainty == "on",
            EmailsReviews = Emails is null ? before.EmailsReviews : Emails == "on",
            Level = Level is null ? before.Level : FormText.ParseEnum<InterviewLevel>(Level),
        };

        List<string> problems = [];
        if (ParseInRange(Retention, MinRetentionPercent, MaxRetentionPercent) is { } percent)
        {
            settings = settings with { DesiredRetention = percent / 100.0 };
        }
        else if (Retention is not null)
        {
            problems.Add(
                $"Target retention: enter a whole number from {MinRetentionPercent} to {MaxRetentionPercent}.");
        }

        var zone = Zone is "" ? null : Zone ?? before.TimeZone;
        if (zone is null || LearnerSettings.IsTimeZone(zone))
        {
            settings = settings with { TimeZone = zone };
        }
        else
        {
            problems.Add("Time zone: choose one from the list.");
        }

        return (settings, [.. problems]);
    }

    /// <summary>Converts settings to form fields.</summary>
    public static IEnumerable<(string Name, string Value)> ToFields(LearnerSettings settings) =>
    [
        ("theme", $"{settings.Theme}"),
        ("motion", $"{settings.Motion}"),
        ("keys", settings.IgnoresSingleKeys ? "off" : ""),
        ("certainty", settings.AsksConfidence ? "on" : ""),
        ("emails", settings.EmailsReviews ? "on" : ""),
        ("level", $"{settings.Level}"),
        ("retention", ToPercent(settings.DesiredRetention).ToString(CultureInfo.InvariantCulture)),
        ("zone", settings.TimeZone ?? ""),
    ];

    /// <summary>Converts a fraction to a whole percentage.</summary>
    public static int ToPercent(double share) => (int)Math.Round(share * 100);

    private static int? ParseInRange(string? text, int min, int max)
    {
        if (int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            && number >= min && number <= max)
        {
            return number;
        }

        return null;
    }
}

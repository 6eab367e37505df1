using System.Collections.Immutable;
using System.Globalization;
using Interview.Data.Preferences;
using Interview.Practice.Memory;

namespace Interview.Web.Features.Preferences;

/// <summary>Settings as the form sends them.</summary>
/// <param name="Settings">What was sent; where a field cannot be used, what was there before.</param>
/// <param name="Problems">A sentence for each field that cannot be used.</param>
internal sealed record SettingsForm(LearnerSettings Settings, ImmutableArray<string> Problems)
{
    /// <summary>The least that can be wanted, in percent.</summary>
    public static readonly int LeastPercent = Percent(SpacedRepetition.LeastRetention);

    /// <summary>The most that can be wanted, in percent.</summary>
    public static readonly int MostPercent = Percent(SpacedRepetition.MostRetention);

    /// <summary>Reads the fields.</summary>
    public static SettingsForm Read(IFormCollection form, LearnerSettings before)
    {
        var most = LearnerSettings.MostDailyQuestions;
        var daily = Number(form["daily"], 1, most);
        var retention = Number(form["retention"], LeastPercent, MostPercent);
        var zone = form["zone"].ToString();
        var isZone = zone.Length == 0 || LearnerSettings.IsTimeZone(zone);
        var problems = new[]
        {
            daily is null ? $"Daily goal: enter a whole number from 1 to {most}." : null,
            retention is null ? $"Target retention: enter a whole number from {LeastPercent} to {MostPercent}." : null,
            isZone ? null : "Time zone: choose one from the list.",
        };
        var settings = before with
        {
            Theme = Enum.TryParse<Theme>(form["theme"], out var theme) && Enum.IsDefined(theme) ? theme : before.Theme,
            Motion = form["motion"] == nameof(Motion.Reduced) ? Motion.Reduced : Motion.System,
            IgnoresSingleKeys = form["keys"] == "off",
            AsksCertainty = form["certainty"] == "on",
            EmailsReviews = form["emails"] == "on",
            Level = Enum.TryParse<InterviewLevel>(form["level"], out var level) && Enum.IsDefined(level) ? level : null,
            DesiredRetention = retention / 100.0 ?? before.DesiredRetention,
            DailyQuestions = daily ?? before.DailyQuestions,
            TimeZone = !isZone ? before.TimeZone : zone.Length > 0 ? zone : null,
        };
        return new SettingsForm(settings, [.. problems.OfType<string>()]);
    }

    /// <summary>Settings as the fields of the form.</summary>
    public static IEnumerable<(string Name, string Value)> Fields(LearnerSettings settings) =>
    [
        ("theme", $"{settings.Theme}"),
        ("motion", $"{settings.Motion}"),
        ("keys", settings.IgnoresSingleKeys ? "off" : ""),
        ("certainty", settings.AsksCertainty ? "on" : ""),
        ("emails", settings.EmailsReviews ? "on" : ""),
        ("level", $"{settings.Level}"),
        ("daily", settings.DailyQuestions.ToString(CultureInfo.InvariantCulture)),
        ("retention", Percent(settings.DesiredRetention).ToString(CultureInfo.InvariantCulture)),
        ("zone", settings.TimeZone ?? ""),
    ];

    /// <summary>A share of 1 in whole percent.</summary>
    public static int Percent(double share) => (int)Math.Round(share * 100);

    private static int? Number(string? text, int least, int most) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
        && number >= least && number <= most
            ? number
            : null;
}

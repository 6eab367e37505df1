using Interview.Data.Partners;
using Interview.Mocks.Sessions;

namespace Interview.Web.Interviews.Partners;

/// <summary>Display text for partners and matches.</summary>
internal static class PartnerLabels
{
    /// <summary>Describes a partner by level, such as "A senior engineer".</summary>
    public static string DescribeEngineer(InterviewLevel level) => $"A {LevelLabels.GetInlineLabel(level)} engineer";

    public static string FormatDuration(MatchTime time) =>
        time.Sessions == 2 ? $"2\u00a0×\u00a0{time.Minutes}\u00a0min" : $"{time.Minutes}\u00a0min, one mock";

    public static string DescribeExperience(PartnerCard partner) => partner.Interviews switch
    {
        0 => "They haven't led an interview here yet.",
        1 => "They've led one interview here.",
        var count => $"They've led {count} interviews here.",
    };

    public static string Describe(Languages languages) => string.Join(
        " or ", Enum.GetValues<Languages>().Where(item => item != Languages.None && languages.HasFlag(item)));

    public static string Describe(PartnerNote note) => note switch
    {
        PartnerNote.Late => "I'm running 5 minutes late",
        PartnerNote.BadConnection => "My connection is bad",
        PartnerNote.OnMyWay => "I'm on my way",
        _ => "I'm here",
    };

    public static string Describe(ReportReason reason) => reason switch
    {
        ReportReason.Rude => "Rude or insulting",
        ReportReason.Soliciting => "Flirting, selling, or asking for contact details",
        ReportReason.Careless => "Didn't take it seriously",
        _ => "Something else",
    };

    /// <summary>Formats a time zone ID for display, such as "New York time".</summary>
    public static string FormatTimeZone(string name)
    {
        var parts = name.Split('/');
        var place = parts[^1];
        if (parts.Length == 1 || place == "UTC")
        {
            return "UTC";
        }

        return $"{place.Replace('_', ' ')} time";
    }

    /// <summary>The partner's name within a sentence.</summary>
    public static string GetPartnerName(this MatchView match) => match.Partner.Name ?? "your partner";

    /// <summary>The partner's name at the start of a sentence.</summary>
    public static string GetCapitalizedName(this MatchView match) => match.Partner.Name ?? "Your partner";
}

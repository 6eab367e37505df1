using Interview.Data.Preferences;

namespace Interview.Web.Features.Preferences;

/// <summary>The seniorities as people say them.</summary>
internal static class LevelWords
{
    /// <summary>Within a sentence, such as <c>mid-level</c>.</summary>
    public static string Of(InterviewLevel level) => level switch
    {
        InterviewLevel.Mid => "mid-level",
        InterviewLevel.Senior => "senior",
        _ => "staff",
    };

    /// <summary>By itself, such as <c>Mid-level</c>.</summary>
    public static string Title(InterviewLevel level) => level switch
    {
        InterviewLevel.Mid => "Mid-level",
        InterviewLevel.Senior => "Senior",
        _ => "Staff",
    };
}

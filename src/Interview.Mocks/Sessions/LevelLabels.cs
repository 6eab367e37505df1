namespace Interview.Mocks.Sessions;

/// <summary>Labels interview and question levels with job titles.</summary>
public static class LevelLabels
{
    /// <summary>Gets the label for use in a sentence, such as <c>mid-level</c>.</summary>
    public static string GetInlineLabel(InterviewLevel level) => level switch
    {
        InterviewLevel.Mid => "mid-level",
        InterviewLevel.Senior => "senior",
        _ => "staff",
    };

    /// <summary>Gets the standalone label, such as <c>Mid-level</c>.</summary>
    public static string GetLabel(InterviewLevel level) => level switch
    {
        InterviewLevel.Mid => "Mid-level",
        InterviewLevel.Senior => "Senior",
        _ => "Staff",
    };

    /// <summary>Gets the job title for a question level from 1 to 5, for use in a sentence.</summary>
    public static string GetInlineLabel(int level) => GetLabel(level).ToLowerInvariant();

    /// <summary>Gets the standalone job title for a question level from 1 to 5.</summary>
    public static string GetLabel(int level) => level switch
    {
        <= 1 => "Junior",
        2 => "Mid-level",
        3 => "Senior",
        4 => "Staff",
        _ => "Principal",
    };
}

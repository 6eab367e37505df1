namespace Interview.Practice.Hiring;

/// <summary>How long records of hiring are kept.</summary>
public static class RecordKeeping
{
    /// <summary>Whether a record may be deleted before it's a year old (29 CFR 1602.14).</summary>
    /// <param name="lastStart">The deadline for candidates to start.</param>
    /// <param name="keepUntil">When their names and answers are deleted.</param>
    public static bool IsUnderAYear(DateTimeOffset lastStart, DateTimeOffset keepUntil) =>
        keepUntil - lastStart < TimeSpan.FromDays(365);
}

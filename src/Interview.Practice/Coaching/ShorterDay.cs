namespace Interview.Practice.Coaching;

/// <summary>Fits a list into less time: the core first, then what was missed, then a shorter design.</summary>
internal static class ShorterDay
{
    public static DayList Shorten(DayList list, LessTime less)
    {
        var items = list.Items.ToDictionary(item => item.Key, StringComparer.Ordinal);
        double free = less.Minutes;

        // Trying new topics and reading what was missed only make sense together.
        foreach (var together in list.Items
            .Where(item => !less.DoneBefore.Contains(item.Key, StringComparer.Ordinal))
            .OrderByDescending(item => item.IsCore)
            .ThenBy(item => GetPriority(item.Activity))
            .GroupBy(item => item.Lessons.IsEmpty ? item.Key : "", StringComparer.Ordinal))
        {
            var share = free / together.Sum(item => item.Minutes);
            var shorter = together.Select(item => ShortenItem(item, share)).ToList();
            var minutes = shorter.Sum(item => item.Minutes);
            var fits = minutes > 0 && minutes <= free;
            free -= fits ? minutes : 0;
            foreach (var item in fits ? shorter : together.Select(item => item with { Moves = true }))
            {
                items[item.Key] = item;
            }
        }

        return list with { Items = [.. list.Items.Select(item => items[item.Key])] };
    }

    private static int GetPriority(Activity activity) => activity switch
    {
        Activity.Reviews => 0,
        Activity.CatchUp or Activity.StillOpen or Activity.DayPage => 1,
        Activity.TimedDesign or Activity.GuidedDesign or Activity.Exam => 2,
        Activity.NewTopics or Activity.Reading => 3,
        _ => 4,
    };

    private static DayItem ShortenItem(DayItem item, double share) => item.Activity switch
    {
        Activity.TimedDesign or Activity.GuidedDesign => item with { Minutes = DesignDays.ShortMinutes(item.Activity) },
        Activity.Reviews or Activity.CatchUp or Activity.NewTopics or Activity.Reading =>
            First(item, (int)(share * item.Subjects.Length)),
        _ => item,
    };

    private static DayItem First(DayItem item, int count) => count >= item.Subjects.Length ? item : item with
    {
        Subjects = item.Subjects[..count],
        Lessons = [.. item.Lessons.Take(count)],
        MissedTopics = [.. item.MissedTopics.Take(count)],
        MaxMisses = (int)Math.Ceiling((double)item.MaxMisses * count / item.Subjects.Length),
        Minutes = item.Minutes * count / item.Subjects.Length,
    };
}

using Interview.Practice.Estimates;

namespace Interview.Web.Study.Today;

/// <summary>How many topics have each standing that pages show.</summary>
internal sealed record StandingCounts(int Solid, int Shaky, int New)
{
    /// <summary>The standings that any topic has, from solid to new.</summary>
    public IEnumerable<(TopicStanding Standing, int Count)> Parts
    {
        get
        {
            (TopicStanding Standing, int Count)[] all =
                [(TopicStanding.Solid, Solid), (TopicStanding.Shaky, Shaky), (TopicStanding.New, New)];
            return all.Where(part => part.Count > 0);
        }
    }

    public static StandingCounts Of(IEnumerable<TopicStanding> standings)
    {
        var counts = standings.CountBy(GetShown).ToDictionary();
        return new StandingCounts(
            counts.GetValueOrDefault(TopicStanding.Solid),
            counts.GetValueOrDefault(TopicStanding.Shaky),
            counts.GetValueOrDefault(TopicStanding.New));
    }

    /// <summary>Pages have three words. The plan and the downloads also tell the finer standings apart.</summary>
    public static TopicStanding GetShown(TopicStanding standing) => standing switch
    {
        TopicStanding.Weak => TopicStanding.Shaky,
        TopicStanding.CorrectSoFar => TopicStanding.New,
        _ => standing,
    };
}

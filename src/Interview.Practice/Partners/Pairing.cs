namespace Interview.Practice.Partners;

/// <summary>Pairs waiting users so that few remain unmatched.</summary>
internal static class Pairing
{
    /// <summary>
    /// Repeatedly gives the user with the fewest options their best offer, until no compatible pair remains. Ties go to
    /// the longest wait.
    /// </summary>
    public static IReadOnlyList<Offer> Pair(IReadOnlyList<Seeker> seekers, DateTimeOffset now)
    {
        var fitting = Fitting(seekers, now);
        var choices = Array.ConvertAll(fitting, others => others.Count);
        var left = Enumerable.Range(0, seekers.Count).Where(value => choices[value] > 0).ToList();
        var pairs = new List<Offer>();
        while (left.Count > 0)
        {
            var first = left.MinBy(value => (choices[value], seekers[value].Since));
            var (partner, offer) = fitting[first]
                .Where(other => choices[other] > 0)
                .Select(other => (other, Offer: Fit.Offer(seekers[first], seekers[other], now)!))
                .MinBy(item => item.Offer.Rank);
            pairs.Add(offer);
            (choices[first], choices[partner]) = (0, 0);
            foreach (var other in fitting[first].Concat(fitting[partner]))
            {
                choices[other]--;
            }

            left.RemoveAll(value => choices[value] <= 0);
        }

        return pairs;
    }

    /// <summary>Returns the indexes of each user's compatible partners.</summary>
    private static List<int>[] Fitting(IReadOnlyList<Seeker> seekers, DateTimeOffset now)
    {
        var fitting = seekers.Select(_ => new List<int>()).ToArray();
        for (var one = 0; one < seekers.Count; one++)
        {
            for (var other = 0; other < one; other++)
            {
                if (Fit.Offer(seekers[one], seekers[other], now)?.IsDue(now) == true)
                {
                    fitting[one].Add(other);
                    fitting[other].Add(one);
                }
            }
        }

        return fitting;
    }
}

namespace Interview.Practice.Partners;

/// <summary>Pairs those who wait, so that few are left over.</summary>
internal static class Pairing
{
    /// <summary>
    /// The person with the fewest to choose from goes first, or else the one who has waited longest, and gets their
    /// best offer. That repeats until no two fit.
    /// </summary>
    public static IReadOnlyList<Offer> Pair(IReadOnlyList<Seeker> seekers, DateTimeOffset now)
    {
        var fitting = Fitting(seekers, now);
        var choices = Array.ConvertAll(fitting, others => others.Count);
        var left = Enumerable.Range(0, seekers.Count).Where(one => choices[one] > 0).ToList();
        var pairs = new List<Offer>();
        while (left.Count > 0)
        {
            var first = left.MinBy(one => (choices[one], seekers[one].Since));
            var (partner, offer) = fitting[first]
                .Where(other => choices[other] > 0)
                .Select(other => (other, Offer: Fit.Offer(seekers[first], seekers[other], now)!))
                .MinBy(one => one.Offer.Rank);
            pairs.Add(offer);
            (choices[first], choices[partner]) = (0, 0);
            foreach (var other in fitting[first].Concat(fitting[partner]))
            {
                choices[other]--;
            }

            left.RemoveAll(one => choices[one] <= 0);
        }

        return pairs;
    }

    /// <summary>For each of them, the places of those who fit.</summary>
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

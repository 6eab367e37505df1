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
        var fitting = FindCompatible(seekers, now);
        var choices = Array.ConvertAll(fitting, others => others.Count);
        var left = Enumerable.Range(0, seekers.Count).Where(value => choices[value] > 0).ToList();
        var pairs = new List<Offer>();
        while (left.Count > 0)
        {
            var first = left.MinBy(value => (choices[value], seekers[value].Since));
            var (partner, offer) = fitting[first]
                .Where(other => choices[other] > 0)
                .Select(other => (other, Offer: PartnerFit.FindOffer(seekers[first], seekers[other], now)!))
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
    private static List<int>[] FindCompatible(IReadOnlyList<Seeker> seekers, DateTimeOffset now)
    {
        var fitting = seekers.Select(_ => new List<int>()).ToArray();
        for (var index = 0; index < seekers.Count; index++)
        {
            for (var other = 0; other < index; other++)
            {
                if (PartnerFit.FindOffer(seekers[index], seekers[other], now)?.IsDue(now) == true)
                {
                    fitting[index].Add(other);
                    fitting[other].Add(index);
                }
            }
        }

        return fitting;
    }
}

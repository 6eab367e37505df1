namespace Interview.Practice.Partners;

/// <summary>Pairs waiting users so that few remain unmatched.</summary>
public static class Pairing
{
    /// <summary>
    /// Repeatedly gives the user with the fewest options their best offer, until no compatible pair remains. Ties go to
    /// the longest wait.
    /// </summary>
    public static IReadOnlyList<Offer> Pair(IReadOnlyList<Seeker> seekers, DateTimeOffset now)
    {
        var compatible = FindCompatible(seekers, now);
        var optionCounts = Array.ConvertAll(compatible, others => others.Count);
        var unmatched = Enumerable.Range(0, seekers.Count).Where(index => optionCounts[index] > 0).ToList();
        var pairs = new List<Offer>();
        while (unmatched.Count > 0)
        {
            var first = unmatched.MinBy(index => (optionCounts[index], seekers[index].Since));
            var (partner, offer) = compatible[first]
                .Where(other => optionCounts[other] > 0)
                .Select(other => (other, Offer: PartnerFit.FindOffer(seekers[first], seekers[other], now)!))
                .MinBy(item => item.Offer.Rank);
            pairs.Add(offer);

            // A count of zero or less takes a user out of the pool.
            optionCounts[first] = 0;
            optionCounts[partner] = 0;
            foreach (var other in compatible[first].Concat(compatible[partner]))
            {
                optionCounts[other]--;
            }

            unmatched.RemoveAll(index => optionCounts[index] <= 0);
        }

        return pairs;
    }

    /// <summary>Returns the indexes of each user's compatible partners.</summary>
    private static List<int>[] FindCompatible(IReadOnlyList<Seeker> seekers, DateTimeOffset now)
    {
        var compatible = seekers.Select(_ => new List<int>()).ToArray();
        for (var index = 0; index < seekers.Count; index++)
        {
            for (var other = 0; other < index; other++)
            {
                if (PartnerFit.FindOffer(seekers[index], seekers[other], now)?.IsDue(now) == true)
                {
                    compatible[index].Add(other);
                    compatible[other].Add(index);
                }
            }
        }

        return compatible;
    }
}

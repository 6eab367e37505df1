using System.Collections.Immutable;
using Interview.Simulation.Formulas.Availability;

namespace Interview.Simulation.Scenarios.ClusterSize;

/// <summary>Chart data for <c>cluster-size</c>: the availability of clusters of one to nine voters.</summary>
/// <param name="Sizes">The clusters, in ascending order of size.</param>
public sealed record ClusterSizeComparison(ImmutableArray<SizedCluster> Sizes)
{
    private const int MaxNodes = 9;

    /// <summary>Caps the number of nines at 15, which is about as many digits as a double holds.</summary>
    private const double MinUnavailability = 1e-15;

    /// <summary>Computes the availability of each cluster size.</summary>
    /// <param name="settings">
    /// Settings of the <c>cluster-size</c> scenario. The configured size is marked as chosen.
    /// </param>
    public static ClusterSizeComparison Of(Settings settings)
    {
        var model = ClusterSizeModel.Of(settings);
        return new([.. Enumerable.Range(1, MaxNodes).Select(voters => CreateCluster(model, voters))]);
    }

    private static SizedCluster CreateCluster(ClusterSizeModel model, int voters)
    {
        var availability = new MajorityGroup(voters).Availability(model.NodeAvailability).Value;
        var nines = -Math.Log10(Math.Max(MinUnavailability, 1 - availability));
        return new SizedCluster(voters, availability, nines, IsChosen: voters == model.Voters);
    }
}

/// <summary>The availability of a cluster with a given number of voters.</summary>
/// <param name="Voters">How many nodes vote.</param>
/// <param name="Availability">The chance, from 0 to 1, that a majority is up.</param>
/// <param name="Nines">The availability in nines, -log10(1 - availability): 99.9% is three nines.</param>
/// <param name="IsChosen">Whether this is the number of voters in the settings.</param>
public sealed record SizedCluster(int Voters, double Availability, double Nines, bool IsChosen);

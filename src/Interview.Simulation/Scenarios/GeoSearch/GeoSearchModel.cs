using System.Collections.Immutable;
using Interview.Simulation.Formulas;

namespace Interview.Simulation.Scenarios.GeoSearch;

/// <summary>The averages of a search in a grid of square cells, for the scenario <c>geo-search</c>.</summary>
/// <remarks>
/// Drivers are a Poisson process, and the rider is anywhere in a cell. Distances are in widths of a cell. No driver is
/// within r with a chance of exp(-pi d r²), where d is <see cref="Density"/>. Averaged over the rider's place, the
/// chance that the nearest driver is in a square of cells splits into two equal factors, one for each axis.
/// </remarks>
public sealed class GeoSearchModel
{
    private const double MaxMissRate = 0.01;
    private const double Negligible = 1e-15;

    /// <summary>The rider's distance to the nearest border in the example run, in tenths of a cell width.</summary>
    private const int BorderTenths = 1;

    /// <summary>The square root of pi d, which converts a distance to an argument of the error function.</summary>
    private readonly double _scale;

    public GeoSearchModel(Settings settings)
    {
        Search = settings.Text(GeoSearchScenario.Search);
        DriversPerSquareKm = (double)settings.Number(GeoSearchScenario.Drivers);
        CellMeters = settings.Whole(GeoSearchScenario.Cell);
        Density = DriversPerSquareKm * CellMeters * CellMeters / 1_000_000;
        _scale = Math.Sqrt(Math.PI * Density);
        Cells = Search switch
        {
            GeoSearchScenario.OwnCell => 1,
            GeoSearchScenario.Neighbors => 9,
            _ => CellsOfRings(),
        };
        var neighborsMissTooOften = CombineAxes(MissedOnAxis(ring: 1)) > MaxMissRate;
        Drivers = neighborsMissTooOften
            ? [new FreeDriver("A", Tenths: 16, Ring: 1), new FreeDriver("B", Tenths: 12, Ring: 2)]
            : [new FreeDriver("A", Tenths: 6, Ring: 0), new FreeDriver("B", Tenths: 2, Ring: 1)];
    }

    public string Search { get; }

    public double DriversPerSquareKm { get; }

    public int CellMeters { get; }

    /// <summary>The free drivers in a cell, on average.</summary>
    public double Density { get; }

    /// <summary>The cells that a search reads, on average.</summary>
    public double Cells { get; }

    /// <summary>The two nearest drivers in the run shown; the second one is nearer, and in the next ring.</summary>
    public ImmutableArray<FreeDriver> Drivers { get; }

    public bool IsExact => Search == GeoSearchScenario.Rings;

    /// <summary>The last ring that a search always reads.</summary>
    public int LastRing => Search == GeoSearchScenario.Neighbors ? 1 : 0;

    /// <summary>The share of searches that miss the nearest driver.</summary>
    public double Missed => IsExact ? 0 : CombineAxes(MissedOnAxis(LastRing));

    /// <summary>The share of searches that find no driver at all.</summary>
    public double None => IsExact ? 0 : Math.Exp(-Density * Cells);

    public double Compared => Density * Cells;

    /// <summary>The distance to the nearest driver, in meters, on average.</summary>
    /// <remarks>The mean is half a kilometer divided by the square root of the drivers per square kilometer.</remarks>
    public double NearestMeters => 500 / Math.Sqrt(DriversPerSquareKm);

    public bool Holds => Missed <= MaxMissRate;

    /// <summary>Determines whether the example search stops after reading a ring.</summary>
    /// <param name="ring">The ring that was read last.</param>
    /// <param name="found">The nearest driver found, or null.</param>
    internal bool IsOverAfter(int ring, FreeDriver? found)
    {
        if (!IsExact)
        {
            return ring == LastRing;
        }

        var tenthsToUnreadCell = (10 * ring) + BorderTenths;
        return found is not null && found.Tenths <= tenthsToUnreadCell;
    }

    /// <summary>Returns the probability that the nearest driver is outside the cells read, along one axis.</summary>
    /// <param name="ring">The last ring that is read.</param>
    internal double MissedOnAxis(int ring) =>
        (ErrorFunction.ComplementIntegral(_scale * ring) - ErrorFunction.ComplementIntegral(_scale * (ring + 1)))
        / _scale;

    /// <summary>Returns the probability that a ring-by-ring search continues past the given ring.</summary>
    /// <remarks>
    /// The integral of 4 (1 - 2 b) exp(-pi d (ring + b)²) over b from 0 to 1/2, where b is the rider's distance to the
    /// nearest border.
    /// </remarks>
    internal double GetContinueProbability(int ring)
    {
        var from = _scale * ring;
        var to = _scale * (ring + 0.5);
        var erfcDifference = ErrorFunction.Complement(from) - ErrorFunction.Complement(to);
        var expDifference = Math.Exp(-from * from) - Math.Exp(-to * to);
        return (2 * ((2 * ring) + 1) * Math.Sqrt(Math.PI) / _scale * erfcDifference)
            - (4 / (_scale * _scale) * expDifference);
    }

    /// <summary>Returns the probability of a miss on either axis, without losing precision near 0.</summary>
    private static double CombineAxes(double axis) => axis * (2 - axis);

    /// <summary>Returns the mean number of cells that a ring-by-ring search reads. Ring n has 8n cells.</summary>
    private double CellsOfRings()
    {
        var cells = 1.0;
        var ring = 0;
        var chance = 1.0;
        while (chance > Negligible)
        {
            chance = GetContinueProbability(ring);
            ring++;
            cells += 8 * ring * chance;
        }

        return cells;
    }
}

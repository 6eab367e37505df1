using Interview.Simulation.Formulas;
using Interview.Simulation.Formulas.Availability;

namespace Interview.Simulation.Scenarios.ClusterSize;

/// <summary>The calculations of the <c>cluster-size</c> scenario for given settings.</summary>
public sealed record ClusterSizeModel(int Nodes, int Voters, int Down, double NodeAvailability)
{
    public MajorityGroup Group => new(Voters);

    public int VotersUp => Math.Max(0, Voters - Down);

    public bool MajorityUp => VotersUp >= Group.Majority.Value;

    public double Availability => Group.Availability(NodeAvailability).Value;

    /// <summary>The availability with one fewer voter, or 0 if that leaves no voters.</summary>
    public Explained<double> AvailabilityBelow => Voters == 1
        ? new(0, [new("Without voters nothing works.", "N - 1 = 0")])
        : new MajorityGroup(Voters - 1).Availability(NodeAvailability);

    public bool LastVoterHelps => Availability > AvailabilityBelow.Value;

    public string WhyUp
    {
        get
        {
            var compared = MajorityUp ? "at least" : "fewer than";
            var verb = VotersUp == 1 || Voters == 1 ? "is" : "are";
            return $"{VotersUp} of {ProseNumber.Count(Voters, "voter")} {verb} up, "
                + $"{compared} the majority of {Group.Majority.Value}.";
        }
    }

    public string WhyHelps
    {
        get
        {
            var percent = ProseNumber.Percent(NodeAvailability, 3);
            var below = AvailabilityBelow.Value;
            var compared = LastVoterHelps ? "more" : "not more";
            var voters = Voters == 1 ? "1 voter has" : $"{Voters} voters have";
            return $"With nodes that are up {percent} of the time, {voters} an availability of "
                + $"{ProseNumber.RoundedPercent(Availability, below)}, {compared} than the "
                + $"{ProseNumber.RoundedPercent(below, Availability)} of {Voters - 1}.";
        }
    }

    public static ClusterSizeModel Of(Settings settings)
    {
        var nodes = settings.Whole(ClusterSizeScenario.Nodes);
        var isSpare = nodes > 1 && settings.Text(ClusterSizeScenario.LastNode) == ClusterSizeScenario.NonVoter;
        return new(
            nodes,
            isSpare ? nodes - 1 : nodes,
            settings.Whole(ClusterSizeScenario.Down),
            (double)(settings.Number(ClusterSizeScenario.Availability) / 100));
    }
}

using System.Numerics;
using Interview.Simulation.Formulas;

namespace Interview.Simulation.Scenarios.LsmTree;

/// <summary>The steady-state costs of an LSM tree, in closed form.</summary>
/// <remarks>
/// N. Dayan, M. Athanassoulis, S. Idreos, "Monkey: Optimal Navigable Key-Value Store", SIGMOD 2017, section 2. Sizes
/// are in units of one memtable-sized file. The service updates all keys in turn, so the data doesn't grow.
/// </remarks>
internal sealed class LsmTreeModel
{
    private const double MegabytesInGigabyte = 1000;

    public LsmTreeModel(Settings settings)
    {
        IsTiered = settings.Text(LsmTreeScenario.Compaction) == LsmTreeScenario.Tiered;
        Levels = settings.Whole(LsmTreeScenario.Levels);
        Ratio = settings.Whole(LsmTreeScenario.Ratio);
        Rate = settings.Whole(LsmTreeScenario.Rate);
        Disk = settings.Whole(LsmTreeScenario.Disk);
        Debt = settings.Whole(LsmTreeScenario.Debt);
    }

    public bool IsTiered { get; }

    public int Levels { get; }

    public int Ratio { get; }

    /// <summary>The service's write rate, in MB/s.</summary>
    public int Rate { get; }

    /// <summary>The disk's write bandwidth, in MB/s.</summary>
    public int Disk { get; }

    /// <summary>The maximum compaction debt, in GB.</summary>
    public int Debt { get; }

    /// <summary>The bytes written to disk per byte of input. A multiple of 0.5, so exact as a double.</summary>
    public double WriteAmplification => WrittenDownTo(Levels);

    public double Needed => Rate * WriteAmplification;

    public double Sustained => Disk / WriteAmplification;

    public bool KeepsUp => Needed <= Disk;

    /// <summary>The time until writers are throttled, or null if they never are.</summary>
    public double? StallSeconds => KeepsUp ? null : Debt * MegabytesInGigabyte / (Needed - Disk);

    public string Reason
    {
        get
        {
            var disk = $"The disk has to write {Figure.Grouped(Needed, 1)} MB a second, and it can handle "
                + Figure.Grouped(Disk, 0);
            if (StallSeconds is { } seconds)
            {
                return $"{disk}: after {Seconds(seconds)}, {Debt} GB of merges are waiting, and the store "
                    + "slows the writers down.";
            }

            return $"{disk}.";
        }
    }

    private int Runs => IsTiered ? (Levels + 1) * (Ratio - 1) : Levels;

    /// <summary>Returns the number of files written per flush by compactions into a level.</summary>
    /// <param name="level">The level, from 1.</param>
    public double WrittenTo(int level)
    {
        if (IsTiered)
        {
            return 1;
        }

        return level < Levels ? (Ratio + 1) / 2.0 : Ratio - 1;
    }

    /// <summary>Returns the number of files written per flush, including compactions down to a level.</summary>
    /// <param name="level">The level; 0 for the flush alone.</param>
    public double WrittenDownTo(int level) => 1 + Enumerable.Range(1, level).Sum(merged => WrittenTo(merged));

    public void AddFacts(RunBuilder run)
    {
        var amplification = Figure.Format(WriteAmplification);
        run.Fact(LsmTreeScenario.WriteAmplification, Number.ToFactValue(WriteAmplification, 1), AmplificationStep());
        run.Fact(LsmTreeScenario.Runs, new WholeValue(Runs), RunsStep());
        AddSpaceAmplification(run);
        run.Fact(
            LsmTreeScenario.Needed,
            Number.ToFactValue(Needed, 1),
            new FormulaStep("The service's write rate times the write amplification.", $"{Rate} x {amplification} = "
                + Figure.Format(Needed)));
        run.Fact(
            LsmTreeScenario.Stall,
            StallSeconds is { } seconds ? Number.ToFactValue(seconds, 2) : new WordValue("never"),
            StallStep());
        run.Fact(
            LsmTreeScenario.Sustained,
            Number.ToFactValue(Sustained, 2),
            new FormulaStep("The disk's bandwidth divided by the write amplification.", $"{Disk} / {amplification} = "
                + Figure.Format(Sustained)));
        run.Verdict(LsmTreeScenario.DiskKeepsUp, KeepsUp, Reason);
    }

    private void AddSpaceAmplification(RunBuilder run)
    {
        var data = (Ratio - 1) * BigInteger.Pow(Ratio, Levels - 1);
        var full = BigInteger.Pow(Ratio, Levels) - 1;
        var extraCopies = IsTiered ? Ratio - 1 : 0;
        var space = Fraction.Of(full + (extraCopies * data), data);
        run.Fact(LsmTreeScenario.SpaceAmplification, Number.ToFactValue(space, 3), SpaceStep(data, space));
    }

    private FormulaStep SpaceStep(BigInteger data, Fraction space)
    {
        if (IsTiered)
        {
            return new(
                "All levels before a merge, and up to T - 1 more copies of the data on the last.",
                $"({Ratio}^{Levels} - 1) / {data} + {Ratio} - 1 = {Figure.Format(space)}");
        }

        return new(
            "All levels before a merge, divided by the data size.",
            $"({Ratio}^{Levels} - 1) / {data} = {Figure.Format(space)}");
    }

    private static string Seconds(double seconds) => ProseNumber.Count(
        seconds < 10 ? ProseNumber.Rounded(seconds) : ProseNumber.Of(seconds, 0), "second");

    private FormulaStep AmplificationStep()
    {
        if (IsTiered)
        {
            return new(
                "The flush, and one merge into each level.",
                $"1 + {Levels} = {Figure.Format(WriteAmplification)}");
        }

        return new(
            "The flush, the merges into each level but the last, and those into the last.",
            $"1 + ({Levels} - 1) x ({Ratio} + 1) / 2 + ({Ratio} - 1) = {Figure.Format(WriteAmplification)}");
    }

    private FormulaStep RunsStep() => IsTiered
        ? new("Up to T - 1 runs on each level, and as many new files.", $"({Levels} + 1) x ({Ratio} - 1) = {Runs}")
        : new("One run on each level.", $"{Runs}");

    private FormulaStep StallStep()
    {
        if (StallSeconds is { } seconds)
        {
            return new(
                "The allowed compaction debt, divided by how fast it grows.",
                $"{Debt} x 1000 / ({Figure.Format(Needed)} - {Disk}) = {Figure.Format(seconds)}");
        }

        return new("The disk keeps up.", $"{Figure.Format(Needed)} <= {Disk}");
    }
}

using System.Globalization;
using Interview.Simulation.Formulas;

namespace Interview.Simulation.Scenarios.UniqueIds;

/// <summary>The numbers of IDs and duplicates that a scheme creates, in closed form.</summary>
public sealed class UniqueIdsModel
{
    /// <summary>The length of the run for clock-based schemes.</summary>
    internal const int RunMs = 2000;

    /// <summary>What the clock is about to show when it's set back.</summary>
    public const int ChangeMs = 1000;

    private const double OneInABillion = 1e-9;
    private const int SmallestPowerWrittenOut = -10;
    private const string SuperscriptDigits = "⁰¹²³⁴⁵⁶⁷⁸⁹";

    public UniqueIdsModel(Settings settings)
    {
        Scheme = settings.Text(UniqueIdsScenario.Scheme);
        Rate = settings.Whole(UniqueIdsScenario.Rate);
        SetBackMs = settings.Whole(UniqueIdsScenario.SetBack);
        Ids = settings.Whole(UniqueIdsScenario.Ids);
        Bits = settings.Whole(UniqueIdsScenario.Bits);
        Servers = settings.Whole(UniqueIdsScenario.Servers);
        Block = settings.Whole(UniqueIdsScenario.Block);
        Odds = ComputeOdds();
    }

    public string Scheme { get; }

    public int Rate { get; }

    public int SetBackMs { get; }

    public int Ids { get; }

    public int Bits { get; }

    public int Servers { get; }

    public int Block { get; }

    /// <summary>The odds that any two IDs are the same.</summary>
    public double Odds { get; }

    public bool Holds => Odds < OneInABillion;

    /// <summary>The number of duplicate IDs. For random IDs, the expected number of colliding pairs.</summary>
    public double Duplicates => Scheme switch
    {
        UniqueIdsScenario.Clock => Rate * SetBackMs,
        UniqueIdsScenario.SameNumber => Rate * RunMs,
        UniqueIdsScenario.Random => Ids * (Ids - 1.0) / 2 * ChancePerId,
        UniqueIdsScenario.RegionCounter => Ids - LargestCount,
        _ => 0,
    };

    public int OutOfOrder => Scheme == UniqueIdsScenario.Blocks ? OutOfOrderInBlocks() : (int)Duplicates;

    public string Reason => Scheme switch
    {
        UniqueIdsScenario.Clock when SetBackMs == 0 => "The clock never repeats a timestamp, so each ID is new.",
        UniqueIdsScenario.Clock =>
            $"The clock repeats {ProseNumber.Count(SetBackMs, "millisecond")}, so "
            + $"{ProseNumber.Count(Text(Duplicates), "ID")} {(Text(Duplicates) == "1" ? "is" : "are")} created twice.",
        UniqueIdsScenario.ClockChecked => "The server never reuses a millisecond, so each ID is new.",
        UniqueIdsScenario.SameNumber =>
            $"Both servers have the number 1, so {Text(Duplicates)} IDs are created on one and then on the other.",
        UniqueIdsScenario.Random =>
            $"Among {ProseNumber.Count(Ids, "ID")}, the odds that two are the same are {OddsText}.",
        UniqueIdsScenario.Blocks => "No number is in two blocks, so each ID is new.",
        _ => $"Each region counts from 1, so {Text(Duplicates)} of {ProseNumber.Count(Ids, "ID")} had been created "
            + "before.",
    };

    /// <summary>The formatted collision probability, such as <c>68.78%</c>.</summary>
    private string OddsText => Odds is 0 or >= 0.0001 ? $"{Figure.Grouped(100 * Odds, 2)}%" : InPowersOfTen(Odds);

    private int Created => Scheme switch
    {
        UniqueIdsScenario.Clock => Rate * RunMs,
        UniqueIdsScenario.ClockChecked => Rate * (RunMs - PauseMs),
        UniqueIdsScenario.SameNumber => 2 * Rate * RunMs,
        _ => Ids,
    };

    private int PauseMs => Scheme == UniqueIdsScenario.ClockChecked ? SetBackMs : 0;

    /// <summary>The first region's final counter. The others end at the same value or one less.</summary>
    private int LargestCount => (Ids + Servers - 1) / Servers;

    /// <summary>The probability of one particular random ID. A power of two, so exact as a double.</summary>
    private double ChancePerId => Math.ScaleB(1, -Bits);

    /// <summary>Formats a count with thousands separators, such as <c>1,000</c>.</summary>
    internal static string Text(double count) => Figure.Grouped(count, 0);

    internal void AddFacts(RunBuilder run)
    {
        run.Fact(UniqueIdsScenario.Created, new WholeValue(Created), CreatedStep());
        run.Fact(UniqueIdsScenario.Twice, ToFactValue(Duplicates), DuplicatesStep());
        run.Fact(UniqueIdsScenario.Odds, ToFactValue(Odds), OddsStep());
        run.Fact(
            UniqueIdsScenario.Pause,
            new WholeValue(PauseMs),
            new FormulaStep("Until the clock has passed the last timestamp used.", $"{PauseMs} ms"));
        run.Fact(
            UniqueIdsScenario.OutOfOrder,
            Scheme == UniqueIdsScenario.Random ? new WordValue("no order") : new WholeValue(OutOfOrder),
            OutOfOrderStep());
        run.Verdict(UniqueIdsScenario.NoIdTwice, Holds, Reason);
    }

    /// <summary>
    /// Converts a number to a fact value with at least three significant digits, or scientific notation if it's tiny.
    /// </summary>
    private static FactValue ToFactValue(double number)
    {
        var power = number > 0 ? (int)Math.Floor(Math.Log10(number)) : 0;
        if (power < SmallestPowerWrittenOut)
        {
            return new WordValue(InPowersOfTen(number));
        }

        const int MinDecimals = 4;
        var decimalsForThreeDigits = 2 - power;
        return Number.ToFactValue(number, Math.Max(MinDecimals, decimalsForThreeDigits));
    }

    private static string InPowersOfTen(double number)
    {
        var parts = number.ToString("E1", CultureInfo.InvariantCulture).Split('E');
        var power = int.Parse(parts[1], CultureInfo.InvariantCulture).ToString(CultureInfo.InvariantCulture);
        var raised = power.Select(character => character == '-' ? '⁻' : SuperscriptDigits[character - '0']);
        return $"{parts[0]} × 10{string.Concat(raised)}";
    }

    private double ComputeOdds()
    {
        if (Scheme == UniqueIdsScenario.Random)
        {
            return OddsOfEqualPair();
        }

        return Duplicates > 0 ? 1 : 0;
    }

    /// <summary>Returns the collision probability by summing each ID's chance of being the first duplicate.</summary>
    private double OddsOfEqualPair()
    {
        var odds = 0.0;
        var chancePerId = ChancePerId;
        for (var earlierIds = 1; earlierIds < Ids; earlierIds++)
        {
            odds += (1 - odds) * Math.Min(1, earlierIds * chancePerId);
        }

        return odds;
    }

    /// <summary>Counts out-of-order IDs: all but the first in each block, except a round's highest block.</summary>
    /// <remarks>In a round, each server uses up one block. In a turn, each server creates one ID.</remarks>
    private int OutOfOrderInBlocks()
    {
        var (fullRounds, idsInLastRound) = Math.DivRem(Ids, Servers * Block);
        var inFullRounds = fullRounds * (Servers - 1) * (Block - 1);
        var (fullTurns, idsInLastTurn) = Math.DivRem(idsInLastRound, Servers);
        if (fullTurns == 0)
        {
            return inFullRounds;
        }

        var inLastRound = ((fullTurns - 1) * (Servers - 1)) + idsInLastTurn;
        return inFullRounds + inLastRound;
    }

    private FormulaStep CreatedStep() => Scheme switch
    {
        UniqueIdsScenario.Clock => new("The IDs created in each millisecond.", $"{RunMs} x {Rate} = {Created}"),
        UniqueIdsScenario.ClockChecked => new(
            "The IDs created in each millisecond, except during the pause.",
            $"({RunMs} - {PauseMs}) x {Rate} = {Created}"),
        UniqueIdsScenario.SameNumber =>
            new("The IDs created in each millisecond, on two servers.", $"2 x {RunMs} x {Rate} = {Created}"),
        _ => new("The configured number.", $"{Created}"),
    };

    private FormulaStep DuplicatesStep() => Scheme switch
    {
        UniqueIdsScenario.Clock => new(
            "The IDs created in each millisecond that the clock repeats.",
            $"{SetBackMs} x {Rate} = {Figure.Format(Duplicates)}"),
        UniqueIdsScenario.SameNumber => new(
            "All IDs from the second server.", $"{RunMs} x {Rate} = {Figure.Format(Duplicates)}"),
        UniqueIdsScenario.Random => new(
            "All pairs, times the odds that the two are equal.",
            $"{Ids} x ({Ids} - 1) / 2^({Bits} + 1) = {Figure.Format(Duplicates)}"),
        UniqueIdsScenario.RegionCounter => new(
            "All IDs except those from the region with the highest counter.",
            $"{Ids} - {LargestCount} = {Figure.Format(Duplicates)}"),
        _ => new("Nothing is reused.", "0"),
    };

    private FormulaStep OddsStep()
    {
        if (Scheme == UniqueIdsScenario.Random)
        {
            return new(
                "Each ID has to differ from all before it.",
                $"1 - product of (1 - i / 2^{Bits}) for i from 0 to {Ids - 1} = {Figure.Format(Odds)}");
        }

        return new("No randomness is involved.", Figure.Format(Odds));
    }

    private FormulaStep OutOfOrderStep() => Scheme switch
    {
        UniqueIdsScenario.Random => new("Random IDs have no order.", "no order"),
        UniqueIdsScenario.Blocks => new(
            $"In each round of blocks, ({Servers} - 1) x ({Text(Block)} - 1), and what has been used of the last one.",
            $"{OutOfOrder}"),
        _ => new("Only duplicate IDs are out of order.", $"{OutOfOrder}"),
    };
}

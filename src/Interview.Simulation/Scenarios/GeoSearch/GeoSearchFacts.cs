using System.Collections.Immutable;
using Interview.Simulation.Formulas;

namespace Interview.Simulation.Scenarios.GeoSearch;

/// <summary>The facts and verdict of the <c>geo-search</c> scenario.</summary>
internal static class GeoSearchFacts
{
    /// <summary>Probabilities below one in a million count as 0, so that 0% is a correct prediction.</summary>
    private const double MinProbability = 1e-6;

    public static void AddFacts(RunBuilder run, GeoSearchModel model)
    {
        var density = Figure.Format(model.Density);
        var cells = Figure.Format(model.Cells);
        run.Fact(GeoSearchScenario.Missed, Chance(model.Missed), MissedSteps(model));
        run.Fact(GeoSearchScenario.Cells, Number.ToFactValue(model.Cells, 3), CellsStep(model));
        run.Fact(
            GeoSearchScenario.Compared,
            Number.ToFactValue(model.Compared, 3),
            new FormulaStep(
                "Drivers per cell, times the cells that are read.",
                $"{density} x {cells} = {Figure.Format(model.Compared)}"));
        run.Fact(GeoSearchScenario.None, Chance(model.None), NoDriverStep(model));
        run.Fact(
            GeoSearchScenario.Nearest,
            Number.ToFactValue(model.NearestMeters, 1),
            new FormulaStep(
                "Half a kilometer divided by the square root of the drivers per square kilometer.",
                $"500 / sqrt({Figure.Format(model.DriversPerSquareKm)}) = {Figure.Format(model.NearestMeters)}"));
        run.Verdict(GeoSearchScenario.NearestIsFound, model.Holds, Explain(model));
    }

    public static string Explain(GeoSearchModel model) => model switch
    {
        { IsExact: true } => "The search stops only when no unread cell can hold a closer driver.",
        { Missed: < 0.0001 } => "Fewer than 1 in 10,000 searches miss the nearest driver.",
        _ => $"{ProseNumber.Percent(model.Missed, 2)} of the searches miss the nearest driver, and the limit is 1%.",
    };

    private static FactValue Chance(double chance) => Number.ToFactValue(chance < MinProbability ? 0 : chance, 4);

    private static ImmutableArray<FormulaStep> MissedSteps(GeoSearchModel model)
    {
        if (model.IsExact)
        {
            return [new FormulaStep("The search stops only when no unread cell can hold a closer driver.", "0")];
        }

        var axis = Figure.Format(model.MissedOnAxis(model.LastRing));
        return
        [
            new FormulaStep(
                "Along one axis, the chance that the nearest driver is outside the cells read.",
                $"1 - (F({model.LastRing + 1}) - F({model.LastRing})) = {axis}"),
            new FormulaStep("For both axes.", $"1 - (1 - {axis})^2 = {Figure.Format(model.Missed)}"),
        ];
    }

    private static FormulaStep NoDriverStep(GeoSearchModel model)
    {
        if (model.IsExact)
        {
            return new FormulaStep("The search continues until it finds a driver.", "0");
        }

        return new FormulaStep(
            "The chance that all cells read are empty.",
            $"exp(-{Figure.Format(model.Density)} x {Figure.Format(model.Cells)}) = {Figure.Format(model.None)}");
    }

    private static FormulaStep CellsStep(GeoSearchModel model)
    {
        if (!model.IsExact)
        {
            return model.LastRing == 0
                ? new FormulaStep("The rider's own cell.", "1")
                : new FormulaStep("The rider's own cell, and the eight around it.", "1 + 8 = 9");
        }

        var first = Figure.Format(model.GetContinueProbability(0));
        var second = Figure.Format(model.GetContinueProbability(1));
        return new FormulaStep(
            "Each ring has eight more cells than the one before, and is weighted by the chance that it's read.",
            $"1 + 8 x {first} + 16 x {second} + … = {Figure.Format(model.Cells)}");
    }
}

using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.Paxos;

/// <summary>The facts of the scenario <c>paxos</c>.</summary>
internal static class PaxosFacts
{
    public const string OnlyX = "X";
    public const string Any = "any value";
    public const string Nothing = "nothing yet";
    public const string Ends = "ends";
    public const string Endless = "can go on forever";
    public const string NoDuel = "no duel";

    public static readonly FactDefinition MayPropose = new(
        "may-propose",
        "What proposer 2 may propose",
        "What proposer 2 may propose, given the promises it has received.",
        string.Empty);

    public static readonly FactDefinition Majorities = new(
        "majorities", "Majorities", "How many minimal majorities the acceptors can form.", "majorities");

    public static readonly FactDefinition MustAdopt = new(
        "must-adopt", "Must propose X", "How many of these majorities force proposer 2 to propose X.", "majorities");

    public static readonly FactDefinition Free = new(
        "free", "Free", "How many of these majorities let proposer 2 propose its own value.", "majorities");

    public static readonly FactDefinition ChosenBefore = new(
        "chosen-before", "X is chosen", "Whether X has already been chosen by a majority in round 1.", string.Empty);

    public static readonly FactDefinition TwoValues = new(
        "two-values", "Two values", "Whether a run exists in which two values are chosen.", string.Empty);

    public static readonly FactDefinition DuelEnd = new(
        "duel-end",
        "Dueling proposers",
        "Whether a value gets chosen although the two proposers outbid each other.",
        string.Empty);

    public static readonly ImmutableArray<FactDefinition> Definitions =
        [MayPropose, Majorities, MustAdopt, Free, ChosenBefore, TwoValues, DuelEnd];

    public static void AddTo(RunBuilder run, PaxosModel model)
    {
        var n = model.Acceptors;
        var k = model.AcceptedBy;
        var m = model.Majority;
        var majorities = model.Majorities;
        var free = model.FreeMajorities;
        var freeFormula = $"C({n} - {k}, {m}) = {free}";
        run.Fact(MayPropose.Name, new WordValue(DescribeAllowedProposal(model)), ExplainPromises(model))
            .Fact(Majorities.Name, new WholeValue(majorities), new FormulaStep(
                "A majority is more than half of the acceptors.", $"C({n}, {m}) = {majorities}"))
            .Fact(MustAdopt.Name, new WholeValue(majorities - free), new FormulaStep(
                "Majorities that include an acceptor that accepted X.",
                $"C({n}, {m}) - C({n} - {k}, {m}) = {majorities} - {free} = {majorities - free}"))
            .Fact(Free.Name, new WholeValue(free), new FormulaStep(
                "Majorities without an acceptor that accepted X.", freeFormula))
            .Fact(ChosenBefore.Name, new YesNoValue(model.IsChosen), new FormulaStep(
                "X is chosen once a majority has accepted it in one round.",
                $"{k} {(model.IsChosen ? ">=" : "<")} {m}"))
            .Fact(TwoValues.Name, new YesNoValue(model.TwoCanBeChosen), ExplainRoundOne(model), ExplainRoundTwo(model))
            .Fact(DuelEnd.Name, new WordValue(DescribeDuelEnd(model)), ExplainDuel(model));
    }

    private static string DescribeDuelEnd(PaxosModel model) => model switch
    {
        { Duel: false } => NoDuel,
        { DuelIsEndless: true } => Endless,
        _ => Ends,
    };

    private static string DescribeAllowedProposal(PaxosModel model) => model switch
    {
        { IsMajority: false } => Nothing,
        { AnswersWithX: > 0 } => OnlyX,
        _ => Any,
    };

    private static FormulaStep ExplainPromises(PaxosModel model)
    {
        if (model.IsMajority)
        {
            return new(
                "A promise reports what the acceptor last accepted. The proposer must adopt the value from the highest "
                + "round.",
                model.PromisesWithX);
        }

        return new("Proposer 2 has to wait for a majority of promises.", $"{model.Answers} < {model.Majority}");
    }

    private static FormulaStep ExplainRoundTwo(PaxosModel model) => model switch
    {
        { IsMajority: false } => new(
            "Proposer 2 has no majority of promises and proposes nothing.", $"{model.Answers} < {model.Majority}"),
        { Adopts: true, AnswersWithX: > 0 } => new(
            "A promise reports X, and proposer 2 proposes X too.", "X alone"),
        { Adopts: true } => new(
            "No promise reports a value, so none has been chosen. Later proposers adopt what their promises report.",
            "one of X and Y"),
        { TwoCanBeChosen: true, XCanWinRoundOne: true } => new(
            "Proposer 2 gets its own value chosen anyway.", "Y and X"),
        { TwoCanBeChosen: true } => new(
            "Proposer 2 gets its own value chosen; proposer 1 begins round 3, ignores it and gets X chosen.",
            "Y and X"),
        _ => new("X is not chosen in round 1 and proposer 1 gives up, so only proposer 2's value remains.", "Y alone"),
    };

    private static FormulaStep ExplainDuel(PaxosModel model) => model switch
    {
        { Duel: false } => new("A rejected proposer gives up.", "0 rounds after round 2"),
        { DuelIsEndless: true } => new(
            "Each Prepare arrives between the other proposer's Prepare and Accept.", "rounds 3, 4, 5, ..."),
        { IsChosen: true } => new("A majority has already chosen X.", $"{model.AcceptedBy} >= {model.Majority}"),
        { IsMajority: false } => new(
            "Proposer 2 has too few promises to compete.", $"{model.Answers} < {model.Majority}"),
        _ => new(
            "If one proposer backs off long enough, the other finishes both phases.", "with probability 1"),
    };

    private static FormulaStep ExplainRoundOne(PaxosModel model) => new(
        "Acceptors that promised round 2 now reject round 1. X can only count on the rest, plus those that already "
        + "accepted it.",
        $"{model.Acceptors} - {model.Answers} + {model.AnswersWithX} = {model.MaxWithX} "
        + $"{(model.XCanWinRoundOne ? ">=" : "<")} {model.Majority}");
}

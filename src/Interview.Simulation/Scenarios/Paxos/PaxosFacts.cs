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
        "may-propose", "May be proposed", "What proposer 2 may propose after the promises that it has.", string.Empty);

    public static readonly FactDefinition Majorities = new(
        "majorities", "Majorities", "How many smallest majorities of the acceptors there are.", "majorities");

    public static readonly FactDefinition MustAdopt = new(
        "must-adopt", "Must propose X", "How many of these majorities force proposer 2 to propose X.", "majorities");

    public static readonly FactDefinition Free = new(
        "free", "Free", "How many of these majorities let proposer 2 propose its own value.", "majorities");

    public static readonly FactDefinition ChosenBefore = new(
        "chosen-before", "X is chosen", "Whether X is chosen already, by a majority in round 1.", string.Empty);

    public static readonly FactDefinition TwoValues = new(
        "two-values", "Two values", "Whether a run exists in which two values are chosen.", string.Empty);

    public static readonly FactDefinition DuelEnd = new(
        "duel-end",
        "The duel",
        "Whether a value gets chosen although the two proposers outbid each other.",
        string.Empty);

    public static readonly ImmutableArray<FactDefinition> Definitions =
        [MayPropose, Majorities, MustAdopt, Free, ChosenBefore, TwoValues, DuelEnd];

    public static void AddTo(RunBuilder run, PaxosModel model)
    {
        var (n, k, m) = (model.Acceptors, model.AcceptedBy, model.Majority);
        var (majorities, free) = (model.Majorities, model.FreeMajorities);
        var avoid = $"C({n} - {k}, {m}) = {free}";
        run.Fact(MayPropose.Name, new WordValue(Word(model)), Promises(model))
            .Fact(Majorities.Name, new WholeValue(majorities), new FormulaStep(
                "A majority is more than half of the acceptors.", $"C({n}, {m}) = {majorities}"))
            .Fact(MustAdopt.Name, new WholeValue(majorities - free), new FormulaStep(
                "All majorities but those without an acceptor that accepted X.",
                $"C({n}, {m}) - C({n} - {k}, {m}) = {majorities} - {free} = {majorities - free}"))
            .Fact(Free.Name, new WholeValue(free), new FormulaStep(
                "Majorities without an acceptor that accepted X.", avoid))
            .Fact(ChosenBefore.Name, new YesNoValue(model.IsChosen), new FormulaStep(
                "X is chosen once a majority has accepted it in one round.",
                $"{k} {(model.IsChosen ? ">=" : "<")} {m}"))
            .Fact(TwoValues.Name, new YesNoValue(model.TwoCanBeChosen), StillWithX(model), Second(model))
            .Fact(DuelEnd.Name, new WordValue(model switch
            {
                { Duel: false } => NoDuel,
                { DuelIsEndless: true } => Endless,
                _ => Ends,
            }), Fight(model));
    }

    private static string Word(PaxosModel model) => model switch
    {
        { IsMajority: false } => Nothing,
        { AnswersWithX: > 0 } => OnlyX,
        _ => Any,
    };

    private static FormulaStep Promises(PaxosModel model) => model.IsMajority
        ? new(
            "A promise tells what the acceptor accepted last; the value of the highest round has to be proposed.",
            model.PromisesWithX)
        : new("Proposer 2 has to wait for a majority of promises.", $"{model.Answers} < {model.Majority}");

    private static FormulaStep Second(PaxosModel model) => model switch
    {
        { IsMajority: false } => new(
            "Proposer 2 has no majority of promises and proposes nothing.", $"{model.Answers} < {model.Majority}"),
        { Adopts: true, AnswersWithX: > 0 } => new(
            "A promise tells of X, and proposer 2 proposes X too.", "X alone"),
        { Adopts: true } => new(
            "No promise tells of a value, so none is chosen; later proposers adopt what promises tell them.",
            "one of X and Y"),
        { TwoCanBeChosen: true, XCanWinRoundOne: true } => new(
            "Proposer 2 gets its own value chosen all the same.", "Y and X"),
        { TwoCanBeChosen: true } => new(
            "Proposer 2 gets its own value chosen; proposer 1 begins round 3, ignores it and gets X chosen.",
            "Y and X"),
        _ => new("X is not chosen in round 1 and proposer 1 gives up, so the value of proposer 2 is alone.", "Y alone"),
    };

    private static FormulaStep Fight(PaxosModel model) => model switch
    {
        { Duel: false } => new("A proposer that is refused gives up.", "0 rounds after round 2"),
        { DuelIsEndless: true } => new(
            "Each Prepare comes between Prepare and Accept of the other.", "rounds 3, 4, 5, ..."),
        { IsChosen: true } => new("X is chosen by a majority already.", $"{model.AcceptedBy} >= {model.Majority}"),
        { IsMajority: false } => new(
            "Proposer 2 has too few promises to fight.", $"{model.Answers} < {model.Majority}"),
        _ => new(
            "A proposer that waits longer than both phases of the other take lets it finish.", "with probability 1"),
    };

    private static FormulaStep StillWithX(PaxosModel model) => new(
        "Those who promised round 2 accept nothing of round 1 any more; X can be on the others, and where it is.",
        $"{model.Acceptors} - {model.Answers} + {model.AnswersWithX} = {model.MostWithX} "
        + $"{(model.XCanWinRoundOne ? ">=" : "<")} {model.Majority}");
}

using System.Collections.Immutable;
using Interview.Questions.Families;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Drills;
using Interview.Simulation.Scenarios;

namespace Interview.Questions.Checking;

/// <summary>Verifies the bank's answers by running their claims in the simulator.</summary>
public static class AnswerProof
{
    // Facts don't depend on the seed, but a run requires one.
    private const ulong Seed = 0;

    /// <summary>Runs every claim of the bank, in the order of the questions.</summary>
    public static ImmutableArray<ProvedClaim> Prove(QuestionBank bank) =>
    [
        .. bank.Questions.Concat(bank.ReservedQuestions).SelectMany(ProveClaims),
    ];

    /// <summary>Returns all errors in the bank, including refuted claims, sorted by file and line.</summary>
    public static ImmutableArray<Fault> Lint(QuestionBank bank) => Fault.InOrder(bank.AllFaults
        .Concat(bank.Questions.Where(question => question is not CodeQuestion).SelectMany(FindFaults))
        .Concat(bank.Exercises.AsParallel().SelectMany(FindFaults))
        .Concat(bank.ReservedQuestions.SelectMany(FindFaults))
        .Concat(bank.RefutedStories)
        .Concat(bank.RefutedMocks)
        .Concat(bank.Scripts.Faults)
        .Concat(bank.RefutedClaims));

    /// <summary>
    /// Returns the errors that only running a question reveals: refuted claims, an unsolvable drill, too few variants,
    /// or an exercise that the judge contradicts.
    /// </summary>
    /// <param name="question">A question from any bank. For a family, every variant is run.</param>
    public static ImmutableArray<Fault> Lint(Question question) => Fault.InOrder(FindFaults(question));

    /// <summary>Runs every claim of one question.</summary>
    internal static IEnumerable<ProvedClaim> ProveClaims(Question question) =>
        question.Family is { } family ? ProveFamily(family) : ProveQuestion(question);

    // A claim that cannot be run is already among the faults of the bank.
    private static IEnumerable<Fault> FindFaults(Question question) => ProveClaims(question)
        .Where(claim => claim is { Holds: false, Actual: not null })
        .Select(claim => claim.Advice is { } advice ? Unusable(claim, advice) : Refutation(claim))
        .Concat(RunChecks.FindFaults(question))
        .Concat(FamilyChecks.FindFaults(question))
        .Concat(AnswerSettingChecks.CheckVariants(question))
        .Concat(MistakeValues.FindFaults(question))
        .Concat(question is CodeQuestion exercise ? exercise.Prove() : []);

    private static IEnumerable<ProvedClaim> ProveQuestion(Question question) => ProveCheck(question)
        .Concat(KeyProof.Prove(question))
        .Concat(question is DrillQuestion drill ? [ProveDrill(drill)] : []);

    /// <summary>Returns the claims refuted in any variant or, if none are, the first variant's claims.</summary>
    private static IEnumerable<ProvedClaim> ProveFamily(Family family)
    {
        var variants = family.Variants.Select(variant => ProveQuestion(variant).ToList()).ToList();
        var refuted = variants.SelectMany(claims => claims).Where(claim => !claim.Holds).ToList();
        return refuted.Count > 0 ? refuted : variants.Take(1).SelectMany(claims => claims);
    }

    private static ProvedClaim ProveDrill(DrillQuestion drill)
    {
        var proof = drill.Prove();
        return new ProvedClaim(
            drill.Id, drill.Scenario ?? drill.Kind, proof.Claim, proof.Expected, proof.Actual, proof.Holds, drill.Line)
        {
            Advice = proof.Advice,
        };
    }

    private static IEnumerable<ProvedClaim> ProveCheck(Question question)
    {
        if (question.Check is not { } check)
        {
            return [];
        }

        if (ScenarioCatalog.Find(check.Scenario) is not { } scenario)
        {
            return check.Expect.Select(claim => Claim(question, check.Scenario, claim, fact: null));
        }

        var (settings, notices) = Settings.Read(scenario, check.With);
        var facts = notices.IsEmpty ? scenario.Run(settings, Seed).Facts : [];
        return check.Expect.Select(claim => Claim(
            question,
            $"{scenario.Id}?{settings.Query}",
            claim,
            facts.FirstOrDefault(fact => fact.Definition.Name == claim.Key)));
    }

    private static ProvedClaim Claim(
        Question question, string scenario, KeyValuePair<string, string> claim, Fact? fact) =>
        new(
            question.Id,
            scenario,
            claim.Key,
            claim.Value,
            fact?.Value.Text,
            fact?.Value.IsSaidBy(claim.Value) ?? false,
            question.Check!.Line);

    private static Fault Unusable(ProvedClaim claim, string advice) =>
        new(
            QuestionIds.GetFilePath(claim.Question),
            claim.Line,
            $"The drill needs {claim.Expected} ({claim.Fact}); the simulator says: {claim.Actual}.",
            advice);

    private static Fault Refutation(ProvedClaim claim)
    {
        if (claim.Problem is { } problem)
        {
            return new(QuestionIds.GetFilePath(claim.Question), claim.Line, problem, "Correct the key or the run.");
        }

        return new(
            QuestionIds.GetFilePath(claim.Question),
            claim.Line,
            $"The check expects {claim.Fact} to be {claim.Expected}; {claim.Scenario} gives {claim.Actual}.",
            "Correct the expectation, and the answer if it depends on it.");
    }
}

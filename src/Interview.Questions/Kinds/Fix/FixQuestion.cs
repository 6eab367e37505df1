using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Reading;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Questions.Kinds.Fix;

/// <summary>
/// A drill to choose mitigations. A smallest set that keeps the invariants and completes the work scores 1, a larger
/// such set 0.5, and any other 0.
/// </summary>
/// <remarks>The canonical response is the mitigation indexes, ascending and comma-separated: <c>0,2</c>.</remarks>
public sealed record FixQuestion : DrillQuestion
{
    // A real response lists at most all mitigations, so longer input is rejected.
    private const int MaxSubmittedLength = 100;

    [SetsRequiredMembers]
    internal FixQuestion(QuestionHead head, int line, FixDrill drill, ImmutableArray<RichText> labels)
        : base(head, line)
    {
        Drill = drill;
        Labels = labels;
    }

    /// <inheritdoc/>
    public override string Kind => FixKind.KindName;

    /// <inheritdoc/>
    public override string Sort => "Fix it";

    /// <summary>The drill that defines the problem and checks the chosen mitigations.</summary>
    public FixDrill Drill { get; }

    /// <summary>The mitigations' labels, in the order of <see cref="FixDrill.Offered"/>.</summary>
    public ImmutableArray<RichText> Labels { get; }

    /// <inheritdoc/>
    public override RichText RightAnswer => JoinAlternatives(Drill.Fewest);

    public override bool IsFix => true;

    /// <inheritdoc/>
    public override void Prepare() => _ = Drill.Fewest;

    /// <inheritdoc/>
    public override ResponseReading Read(string submitted)
    {
        var picks = ParsePicks(submitted);
        if (picks is null)
        {
            return Problem("Switch on at least one of these.");
        }

        if (Drill.Refuse([.. picks]) is { } reason)
        {
            return Problem(reason);
        }

        return new ResponseReading(string.Join(',', picks), Problem: null);
    }

    /// <inheritdoc/>
    public override Grade GradeAnswer(string response)
    {
        var picked = GetPicked(response);
        var judgment = Drill.Judge(picked);
        if (judgment.IsFewest)
        {
            return Grade.Of(1, "Everything holds, the work gets done, and no smaller set of fixes works.");
        }

        if (judgment.Solves)
        {
            var fewest = Drill.Fewest[0].Length;
            return Grade.Of(
                0.5, $"Everything holds and the work gets done, with {picked.Length} switched on; {fewest} would do.");
        }

        var broken = judgment.Broken
            .Select(verdict => $"{DescribeUnmet(verdict.Invariant.Text)} {verdict.Reason}")
            .Select(Phrases.Replace);
        var needed = judgment.Unmet.Select(
            unmet => $"{unmet.Condition.Fact.Label}: {unmet.Value.Text}. It has to be {unmet.Condition.Requirement}.");
        return Grade.Of(0, broken.Concat(needed));
    }

    /// <summary>Says what a wrong response leaves broken, without the simulator's working.</summary>
    public ImmutableArray<RichText> Summarize(string response)
    {
        var broken = Drill.Judge(GetPicked(response)).Broken
            .Select(verdict => RichText.Of(Phrases.Replace(DescribeUnmet(verdict.Invariant.Text))))
            .ToImmutableArray();
        return broken.IsEmpty ? GradeAnswer(response).Findings : broken;
    }

    /// <summary>The link of the scenario with the chosen mitigations switched on.</summary>
    /// <param name="response">A canonical response.</param>
    public string ScenarioAfter(string response) =>
        $"{Drill.Scenario.Id}?{Drill.Judge(GetPicked(response)).Settings.Query}";

    /// <inheritdoc/>
    public override string? FindChosenScenario(string submitted) =>
        Read(submitted).Response is { } response ? ScenarioAfter(response) : null;

    /// <inheritdoc/>
    public override RichText Describe(string response) => JoinAlternatives([GetPicked(response)]);

    /// <inheritdoc/>
    public bool Equals(FixQuestion? other) => base.Equals(other);

    /// <inheritdoc/>
    public override int GetHashCode() => base.GetHashCode();

    internal override DrillProof Prove()
    {
        var (actual, holds) = Drill.Fewest switch
        {
            [] => ("none of them is enough", false),
            [{ IsEmpty: true }, ..] => ("none of them is needed", false),
            _ => ($"the smallest set is {string.Join(" or ", Drill.Fewest.Select(JoinChanges))}", true),
        };
        return new DrillProof(
            Claim: string.Join(", ", Drill.Keeps.Select(invariant => invariant.Name)),
            Expected: "a set of fixes that is necessary and sufficient",
            Actual: actual,
            Holds: holds,
            Advice: "Change the scenario's settings, or offer another fix.");
    }

    private SortedSet<int>? ParsePicks(string submitted)
    {
        if (submitted.Length > MaxSubmittedLength)
        {
            return null;
        }

        var picks = new SortedSet<int>();
        foreach (var part in submitted.Split(',', StringSplitOptions.TrimEntries))
        {
            if (!int.TryParse(part, NumberStyles.None, CultureInfo.InvariantCulture, out var index)
                || index >= Labels.Length)
            {
                return null;
            }

            picks.Add(index);
        }

        return picks;
    }

    /// <summary>Quotes an invariant, which would otherwise read as a statement of what happened.</summary>
    private static string DescribeUnmet(string invariant) => $"Requirement not met: “{invariant}”";

    private ImmutableArray<int> GetPicked(string response)
    {
        RequireCanonical(response);
        return [.. response.Split(',').Select(index => int.Parse(index, CultureInfo.InvariantCulture))];
    }

    private string JoinChanges(ImmutableArray<int> set) =>
        string.Join(" + ", set.Select(index => Drill.Offered[index].Change));

    private RichText JoinAlternatives(ImmutableArray<ImmutableArray<int>> sets)
    {
        if (sets.IsEmpty)
        {
            return RichText.Of("None of these");
        }

        return new RichText(
            string.Join(" <em>or</em> ", sets.Select(set => JoinFixes(set, label => label.Html))),
            string.Join(" or ", sets.Select(set => JoinFixes(set, label => label.Plain))));
    }

    private string JoinFixes(ImmutableArray<int> set, Func<RichText, string> text) =>
        string.Join(" + ", set.Select(index => text(Labels[index])));
}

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
    private const int MaxSubmitted = 100;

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

    internal override bool IsFix => true;

    /// <inheritdoc/>
    public override void Prepare() => _ = Drill.Fewest;

    /// <inheritdoc/>
    public override ResponseReading Read(string submitted)
    {
        var set = new SortedSet<int>();
        var text = submitted.Length > MaxSubmitted ? "" : submitted;
        foreach (var part in text.Split(',', StringSplitOptions.TrimEntries))
        {
            if (!int.TryParse(part, NumberStyles.None, CultureInfo.InvariantCulture, out var place)
                || place >= Labels.Length)
            {
                return Problem("Switch on at least one of these.");
            }

            set.Add(place);
        }

        return Drill.Refuse([.. set]) is { } reason
            ? Problem(reason)
            : new ResponseReading(string.Join(',', set), Problem: null);
    }

    /// <inheritdoc/>
    public override Grade Mark(string response)
    {
        var set = Set(response);
        var judged = Drill.Judge(set);
        return judged switch
        {
            { IsFewest: true } => Grade.Of(1,
                "Everything holds, the work gets done, and no smaller set of fixes works."),
            { Solves: true } => Grade.Of(
                0.5,
                $"Everything holds and the work gets done, with {set.Length} switched on; {Drill.Fewest[0].Length} "
                + "would do."),
            _ => Grade.Of(
                0,
                judged.Broken.Select(verdict => $"Still broken: {verdict.Invariant.Text} {verdict.Reason}")
                    .Select(Phrases.Replace)
                    .Concat(judged.Unmet.Select(unmet =>
                        $"Also needed: {unmet.Condition.Text}. It is {unmet.Value.Text}."))),
        };
    }

    /// <summary>The link of the scenario with the chosen mitigations switched on.</summary>
    /// <param name="response">A canonical response.</param>
    public string ScenarioAfter(string response) =>
        $"{Drill.Scenario.Id}?{Drill.Judge(Set(response)).Settings.Query}";

    /// <inheritdoc/>
    public override RichText Describe(string response) => JoinAlternatives([Set(response)]);

    /// <inheritdoc/>
    public bool Equals(FixQuestion? other) => base.Equals(other);

    /// <inheritdoc/>
    public override int GetHashCode() => base.GetHashCode();

    internal override DrillProof Prove() => new(
        string.Join(", ", Drill.Keeps.Select(invariant => invariant.Name)),
        "a set of fixes that is necessary and sufficient",
        Drill.Fewest switch
        {
            [] => "none of them is enough",
            [[], ..] => "none of them is needed",
            var sets => $"the smallest set is {string.Join(" or ", sets.Select(SetOff))}",
        },
        Drill.Fewest is [not [], ..],
        "Change the scenario's settings, or offer another fix.");

    private ImmutableArray<int> Set(string response)
    {
        RequireCanonical(response);
        return [.. response.Split(',').Select(place => int.Parse(place, CultureInfo.InvariantCulture))];
    }

    private string SetOff(ImmutableArray<int> set) =>
        string.Join(" + ", set.Select(place => Drill.Offered[place].Change));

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
        string.Join(" + ", set.Select(place => text(Labels[place])));
}

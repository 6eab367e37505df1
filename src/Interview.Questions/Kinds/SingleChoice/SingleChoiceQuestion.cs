using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using Interview.Questions.Reading;
using Interview.Questions.Runs;

namespace Interview.Questions.Kinds.SingleChoice;

/// <summary>A choice with exactly one right option; the score is 1 for it and 0 for any other.</summary>
public sealed record SingleChoiceQuestion : ChoiceQuestion
{
    [SetsRequiredMembers]
    internal SingleChoiceQuestion(QuestionHead head, ImmutableArray<ChoiceOption> options)
        : base(head, options)
    {
    }

    /// <inheritdoc/>
    public override string Kind => SingleChoiceKind.KindName;

    /// <inheritdoc/>
    public override int MaxTries => Math.Min(base.MaxTries, Options.Length - 1);

    /// <summary>For each option, the scenario settings that it changes, as a query. Usually empty.</summary>
    internal ImmutableArray<string> OptionSettings { get; init; } = [];

    public override bool IsFix
    {
        get
        {
            if (Run is null || Run.Options.IsEmpty)
            {
                return !OptionSettings.IsEmpty;
            }

            var runnable = Run.Options.Where(option => !option.Cases.IsEmpty).ToList();
            return runnable.Count > 0 && runnable.TrueForAll(option => option.Role == OptionRole.Fix);
        }
    }

    private protected override string Request => "Pick one option.";

    /// <inheritdoc/>
    public bool Equals(SingleChoiceQuestion? other) => base.Equals(other);

    /// <inheritdoc/>
    public override int GetHashCode() => base.GetHashCode();

    internal string? FindOptionSettings(string response) =>
        OptionSettings.ElementAtOrDefault(int.Parse(response, CultureInfo.InvariantCulture));

    private protected override bool IsComplete(int picks) => picks == 1;

    private protected override double Score(ImmutableArray<ChoiceOption> picked) => picked[0].IsRight ? 1 : 0;
}

using System.Diagnostics.CodeAnalysis;
using Interview.Questions.Reading;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios;

namespace Interview.Questions.Kinds.Drills;

/// <summary>A question that the simulator grades, so its file contains no answer.</summary>
public closed record DrillQuestion : Question
{
    /// <summary>How long a drill usually takes.</summary>
    internal const int UsualMinutes = 4;

    [SetsRequiredMembers]
    private protected DrillQuestion(QuestionHead head, int line)
        : base(head)
    {
        Line = line;
    }

    /// <summary>The display name of the drill type, such as "Break it".</summary>
    public abstract string Sort { get; }

    /// <summary>The display names of the settings, for answers that are runs or settings.</summary>
    public SettingWords SettingWords { get; internal init; } = SettingWords.None;

    public PhraseReplacer Phrases { get; init; } = PhraseReplacer.None;

    /// <summary>The line of the file that says what is asked, from 1.</summary>
    internal int Line { get; }

    /// <inheritdoc/>
    public virtual bool Equals(DrillQuestion? other) => base.Equals(other);

    /// <inheritdoc/>
    public override int GetHashCode() => base.GetHashCode();

    /// <summary>Whether the answer is a run's steps. The scenario's own run may then be a solution.</summary>
    public virtual bool IsAnsweredWithSteps => false;

    /// <summary>Returns the scenario's link with the settings that an answer chose, or null if it chose none.</summary>
    public virtual string? FindChosenScenario(string submitted) => null;

    /// <summary>Verifies the drill in the simulator, mainly that it has a solution.</summary>
    internal abstract DrillProof Prove();

    /// <summary>Creates the result for an invalid response.</summary>
    private protected static ResponseReading Problem(string sentence) => new(Response: null, sentence);
}

/// <summary>The result of verifying a drill in the simulator.</summary>
/// <param name="Claim">The subject of the check, such as an invariant's name.</param>
/// <param name="Expected">The required outcome.</param>
/// <param name="Actual">The actual outcome.</param>
/// <param name="Holds">Whether the drill is good.</param>
/// <param name="Advice">The suggested fix if the drill is invalid.</param>
internal sealed record DrillProof(string Claim, string Expected, string Actual, bool Holds, string Advice);

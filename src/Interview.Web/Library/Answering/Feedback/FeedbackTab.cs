using System.Collections.Immutable;
using Interview.Playback.Answers;
using Interview.Questions;

namespace Interview.Web.Library.Answering.Feedback;

/// <summary>What the panel says about one answer.</summary>
/// <param name="Id">Ties it to the option that opens it.</param>
internal sealed record FeedbackTab(int Id, AnswerVerdict Verdict)
{
    /// <summary>Whether it's open while no other is chosen.</summary>
    public bool IsDefault { get; init; }

    /// <summary>The answer's run, or null if the question has none.</summary>
    public AnswerTab? Run { get; init; }

    /// <summary>Whether the learner gave this answer.</summary>
    public bool IsChosen { get; init; }

    /// <summary>Whether it belongs to an option that's marked as correct.</summary>
    public bool IsCorrectOption { get; init; }

    public ImmutableArray<RichText> Findings { get; init; } = [];

    /// <summary>How the simulator worked out a drill's answer, which waits under "More".</summary>
    public ImmutableArray<RichText> Working { get; init; } = [];

    public ImmutableArray<Remark> Remarks { get; init; } = [];

    /// <summary>Whether it spells out the correct answer, because no option is marked with it.</summary>
    public bool ShowsAnswer { get; init; }

    /// <summary>The learner's number and the run's, which take the place of the correct answer.</summary>
    public NumberComparison? Numbers { get; init; }

    /// <summary>Whether a narrow screen repeats the correct option, which the panel may push out of view.</summary>
    public bool RepeatsAnswer { get; init; }

    /// <summary>Whether it has the start of the question's explanation.</summary>
    public bool ShowsWhy { get; init; }
}

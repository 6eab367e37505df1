using System.Runtime.InteropServices;

namespace Interview.Practice.Memory;

/// <summary>A short wait before something is asked again on the same day.</summary>
/// <param name="Phase">The phase it belongs to.</param>
/// <param name="Index">Its index among the steps of the phase.</param>
/// <param name="Wait">How long to wait.</param>
/// <remarks>The steps of Anki and of py-fsrs: 1 and 10 minutes to learn, 10 minutes to learn again.</remarks>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct LearningStep(LearningPhase Phase, int Index, TimeSpan Wait)
{
    /// <summary>The step that follows a review; null if the next review is days away.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The recall is unknown.</exception>
    public static LearningStep? After(LearningPhase phase, int index, Recall recall) => (phase, index, recall) switch
    {
        (LearningPhase.Learning, _, Recall.Again) => Of(LearningPhase.Learning, index: 0, minutes: 1),

        // Hard repeats the first step with a wait halfway between those of the two steps.
        (LearningPhase.Learning, 0, Recall.Hard) => Of(LearningPhase.Learning, index: 0, minutes: 5.5),
        (LearningPhase.Learning, 0, Recall.Good) => Of(LearningPhase.Learning, index: 1, minutes: 10),
        (LearningPhase.Learning, _, Recall.Hard) => Of(LearningPhase.Learning, index: 1, minutes: 10),
        (LearningPhase.Review or LearningPhase.Relearning, _, Recall.Again) =>
            Of(LearningPhase.Relearning, index: 0, minutes: 10),

        // Hard repeats the only relearning step with 1.5 times its wait.
        (LearningPhase.Relearning, _, Recall.Hard) => Of(LearningPhase.Relearning, index: 0, minutes: 15),
        (LearningPhase.Learning or LearningPhase.Relearning, _, Recall.Good or Recall.Easy) => null,
        (LearningPhase.Review, _, Recall.Hard or Recall.Good or Recall.Easy) => null,
        _ => throw new ArgumentOutOfRangeException(nameof(recall), recall, "Must be from 1 to 4."),
    };

    private static LearningStep Of(LearningPhase phase, int index, double minutes) =>
        new(phase, index, TimeSpan.FromMinutes(minutes));
}

using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Claim;
using Interview.Questions.Kinds.Fix;
using Interview.Questions.Runs;

namespace Interview.Playback.Answers;

/// <summary>Whose run a picture shows, while one answer is open.</summary>
/// <param name="Label">The words above the picture.</param>
/// <param name="IsOpenAnswer">Whether the picture is the open answer's own, so that a line may join them.</param>
public sealed record RunOwner(string Label, bool IsOpenAnswer)
{
    public static RunOwner YourFix { get; } = new("Your fix", IsOpenAnswer: true);

    public static RunOwner YourAnswer { get; } = new("Your answer", IsOpenAnswer: true);

    public static RunOwner CorrectFix { get; } = new("The correct fix", IsOpenAnswer: false);

    public static RunOwner WhatHappens { get; } = new("What happens", IsOpenAnswer: false);

    /// <summary>Gets the owner of an answer's run, which the answer has to have.</summary>
    /// <param name="isChosen">Whether the learner gave this answer.</param>
    public static RunOwner OfRun(Question question, AnswerTab tab, bool isChosen)
    {
        if (!IsOwnRun(question, tab))
        {
            return WhatHappens;
        }

        if (IsFix(question, tab))
        {
            return OfFix(isChosen, tab.IsCorrect);
        }

        var label = tab.IsCorrect ? "The correct answer" : "This answer";

        // A comparison starts with what happens, so a line would join the answer to the wrong half.
        return new(isChosen ? YourAnswer.Label : label, IsOpenAnswer: !IsComparison(tab));
    }

    /// <summary>Gets the owner of a fix's own run.</summary>
    public static RunOwner OfFix(bool isChosen, bool isCorrect) =>
        isChosen ? YourFix : new(isCorrect ? CorrectFix.Label : "This fix", IsOpenAnswer: true);

    /// <summary>Gets the owner of the correct answer's run, for an answer that has none.</summary>
    public static RunOwner OfBorrowedRun(Question question, AnswerTab correct) =>
        OfRun(question, correct, isChosen: false) with { IsOpenAnswer = false };

    /// <summary>Gets the owner of a question's only picture, which is a run or a guide's drawing.</summary>
    /// <param name="isCorrectOpen">Whether the open answer is a correct option.</param>
    public static RunOwner OfOnlyPicture(bool showsFix, bool isCorrectOpen) =>
        showsFix ? CorrectFix with { IsOpenAnswer = isCorrectOpen } : WhatHappens;

    /// <summary>Whether the answer decides what runs, instead of only making a claim about the run.</summary>
    public static bool IsOwnRun(Question question, AnswerTab tab)
    {
        // Whoever accepts a false claim is shown the settings that refute it.
        var acceptsClaim = question is ClaimQuestion && tab.Response == ClaimQuestion.Holds;
        if (tab.Run is null || tab.Response is null || acceptsClaim)
        {
            return false;
        }

        if (tab.Run.Role != OptionRole.Prediction || IsComparison(tab))
        {
            return true;
        }

        var original = ListFingerprints(question.Run!.Original);
        return !ListFingerprints(tab.Run).SequenceEqual(original, StringComparer.Ordinal);
    }

    private static bool IsComparison(AnswerTab tab) => tab.Run!.WhatIf is not null && !tab.IsCorrect;

    private static bool IsFix(Question question, AnswerTab tab) =>
        question is ChoiceQuestion or FixQuestion && tab.Run!.Role == OptionRole.Fix;

    private static IEnumerable<string> ListFingerprints(OptionRun run) =>
        run.Cases.Select(setup => setup.GetFingerprint());
}

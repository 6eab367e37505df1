using Interview.Mocks.Explain;
using Interview.Mocks.Solo;
using Interview.Questions;
using Interview.Questions.Situations;

namespace Interview.Data.Tests.Explain;

/// <summary>A take whose first option is wrong, and whose second is correct.</summary>
internal static class SampleTake
{
    public static readonly DateOnly Day = new(2026, 3, 1);

    private static readonly DecisionControl Options =
        new("Options", [new(RichText.Of("One"), Reply: RichText.Of("Too few.")), new(RichText.Of("Two"))]);

    private static readonly DecisionPrompt Prompt = new(
        RichText.Of("Three."), "How many?", [Options], RichText.Of("."));

    public static Take New { get; } = new("a/b", new("first", Prompt, ["A"], "B"), Counts: true);

    public static Take Answer(this Take take, string text) =>
        new TakeHandler(take, new StepCommand(StepAction.Answer, take.Version) { Texts = [text] }).Handle();

    public static Take Commit(this Take take, int option) =>
        new TakeHandler(take, new StepCommand(StepAction.Answer, take.Version) { Options = [option] }).Handle();
}

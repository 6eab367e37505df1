using Interview.Mocks.Explain;
using Interview.Mocks.Solo;
using Interview.Questions;
using Interview.Questions.Situations;

namespace Interview.Mocks.Tests;

public sealed class TakeTests
{
    private static readonly DecisionControl Options =
        new("Options", [new(RichText.Of("One"), Reply: RichText.Of("Too few.")), new(RichText.Of("Two"))]);

    private static readonly TakeScript Script = new(
        "first", new(RichText.Of("Three."), "How many?", [Options], RichText.Of("Lesson.")), ["Point."], "Line.");

    private static readonly Take New = new("a/b", Script, Counts: true);

    [Fact]
    public void A_decision_that_works_gets_one_pushback()
    {
        var decided = Handle(New, option: 1).Take;
        var answered = Handle(decided, text: "Because.").Take;

        Assert.Equal((TakePhase.Pushback, TakePhase.Compare), (decided.Phase, answered.Phase));
        Assert.Equal("Because.", answered.Words);
        Assert.Equal(StepRefusal.Stale, Handle(answered, text: "More.").Refusal);
    }

    [Fact]
    public void A_decision_that_breaks_cannot_be_changed()
    {
        var broken = Handle(New, option: 0).Take;

        Assert.Equal(TakePhase.Broke, broken.Phase);
        Assert.Equal((broken, StepRefusal.Stale), Handle(broken, option: 1));
    }

    [Fact]
    public void An_option_that_does_not_exist_is_refused() =>
        Assert.Equal((New, StepRefusal.NoChoice), Handle(New, option: 2));

    [Fact]
    public void The_strong_answer_is_the_pushbacks_or_else_the_situations_or_else_the_lesson_and_the_points()
    {
        var own = Script with { Answer = "Own." };
        var pushed = own with { Pushback = new("And if one fails?", RichText.Of("It still works.")) };

        Assert.Equal(["Lesson.", "Point."], New.StrongAnswer);
        Assert.Equal(["Own."], (New with { Script = own }).StrongAnswer);
        Assert.Equal(["It still works."], (New with { Script = pushed }).StrongAnswer);
        Assert.Equal("And if one fails?", (New with { Script = pushed }).Question);
    }

    private static (Take Take, StepRefusal? Refusal) Handle(Take take, int option = 0, string text = "")
    {
        var command = new StepCommand(StepAction.Answer, take.Version) { Options = [option], Texts = [text] };
        var handler = new TakeHandler(take, command);
        return (handler.Handle(), handler.Refusal);
    }
}

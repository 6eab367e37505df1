using Bunit;
using Interview.Questions;
using Interview.Web.Library.Answering;

namespace Interview.Web.UnitTests.Library.Answering;

/// <summary>Shows the inputs of a question.</summary>
internal static class Answers
{
    /// <summary>Shows the inputs with a value. If it's revealed, that value was the only try.</summary>
    public static IRenderedComponent<AnswerInput> Show(
        this BunitContext context,
        Question question,
        int[] order,
        string value = "",
        bool isRevealed = false,
        bool isLocked = false)
    {
        var state = CreateState(question, order);
        if (isRevealed)
        {
            var response = question.Read(OptionPositions.ToSubmission(question, [.. order], value)).Response!;
            state = new QuestionCardState(state.Item.WithTry(response, default) with { IsSettled = true });
        }

        return context.Render<AnswerInput>(input => input
            .Add(it => it.State, state)
            .Add(it => it.Value, value)
            .Add(it => it.IsLocked, isLocked));
    }

    public static QuestionCardState CreateState(Question question, params int[] order) =>
        new(QuestionCardState.CreateItem(question) with { OptionOrder = [.. order] });
}

using System.Collections.Immutable;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>The parts of a question that are merged one by one.</summary>
internal static class MergedFields
{
    public static ImmutableArray<QuestionField<QuestionForm>> InForm { get; } =
    [
        new("title", form => form.Title, (from, to) => to.Title = from.Title),
        new("topic", form => form.Topic, (from, to) => to.Topic = from.Topic),
        new("team topic", form => form.TeamTopic, (from, to) => to.TeamTopic = from.TeamTopic),
        new("level", form => form.Level, (from, to) => to.Level = from.Level),
        new("points", form => form.Points, (from, to) => to.Points = from.Points),
        new("minutes", form => form.Minutes, (from, to) => to.Minutes = from.Minutes),
        new("prompt", form => form.Prompt, (from, to) => to.Prompt = from.Prompt),
        new("explanation", form => form.Explanation, (from, to) => to.Explanation = from.Explanation),
        new("follow-ups", form => form.FollowUps, (from, to) => to.FollowUps = from.FollowUps),
        new("red flags", form => form.RedFlags, (from, to) => to.RedFlags = from.RedFlags),
        new("order", form => $"{form.KeepsOrder}", (from, to) => to.KeepsOrder = from.KeepsOrder),
        new("other", form => string.Concat(form.OtherSections), (from, to) => to.OtherSections = from.OtherSections),

        // Only an open question has a model answer, so editing it conflicts with a change of the kind. It
        // comes before the answer, because merging that can change the kind.
        new("model answer", DescribeModelAnswer, (from, to) => to.ModelAnswer = from.ModelAnswer),

        // One person's key with another's options would be an answer that no one has seen.
        new("answer", DescribeKey, CopyKey),
    ];

    /// <summary>The notes don't affect the score. The other parts depend on each other, so they're one.</summary>
    public static ImmutableArray<QuestionField<QuestionNotes>> InMarkdown { get; } =
    [
        new("question", text => text.Question, (from, to) => to.Question = from.Question),
        .. QuestionNotes.Names.Select(name => new QuestionField<QuestionNotes>(
            name, text => text.Notes[name], (from, to) => to.Notes[name] = from.Notes[name])),
    ];

    private static string DescribeModelAnswer(QuestionForm form) =>
        form.Kind == QuestionForm.Open ? $"{form.Kind} {form.ModelAnswer}" : "";

    /// <summary>Describes the answer without the model answer, which is a field of its own.</summary>
    private static string DescribeKey(QuestionForm form)
    {
        var key = new QuestionForm();
        CopyKey(form, key);
        return key.DescribeAnswer();
    }

    private static void CopyKey(QuestionForm from, QuestionForm to)
    {
        var modelAnswer = to.ModelAnswer;
        to.TakeAnswer(from);
        to.ModelAnswer = modelAnswer;
    }
}

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>Brings a colleague's edits into a member's form, field by field. In a conflict, "mine" stays.</summary>
internal sealed class QuestionFormMerge
{
    private readonly QuestionForm _basis;
    private readonly QuestionForm _theirs;
    private readonly QuestionForm _mine;

    private QuestionFormMerge(QuestionForm basis, QuestionForm theirs, QuestionForm mine)
    {
        _basis = basis;
        _theirs = theirs;
        _mine = mine;
    }

    /// <summary>Whether both have changed the same field.</summary>
    public bool HasConflict { get; private set; }

    /// <summary>Changes <paramref name="mine"/>.</summary>
    public static QuestionFormMerge Apply(QuestionForm basis, QuestionForm theirs, QuestionForm mine)
    {
        var merge = new QuestionFormMerge(basis, theirs, mine);
        merge.Merge(form => form.Title, text => mine.Title = text);
        merge.Merge(form => form.Topic, text => mine.Topic = text);
        merge.Merge(form => form.TeamTopic, text => mine.TeamTopic = text);
        merge.Merge(form => form.Level, text => mine.Level = text);
        merge.Merge(form => form.Points, text => mine.Points = text);
        merge.Merge(form => form.Minutes, text => mine.Minutes = text);
        merge.Merge(form => form.Prompt, text => mine.Prompt = text);
        merge.Merge(form => form.Explanation, text => mine.Explanation = text);
        merge.Merge(form => form.FollowUps, text => mine.FollowUps = text);
        merge.Merge(form => form.RedFlags, text => mine.RedFlags = text);
        merge.Merge(form => $"{form.KeepsOrder}", _ => mine.KeepsOrder = theirs.KeepsOrder);
        merge.Merge(form => string.Concat(form.OtherSections), _ => mine.OtherSections = theirs.OtherSections);

        // One person's key with another's options would be an answer that no one has seen.
        merge.Merge(form => form.DescribeAnswer(), _ => mine.TakeAnswer(theirs));
        return merge;
    }

    private void Merge(Func<QuestionForm, string> get, Action<string> set)
    {
        var before = get(_basis).Trim();
        var theirText = get(_theirs).Trim();
        var myText = get(_mine).Trim();
        if (theirText == before || theirText == myText)
        {
            return;
        }

        if (myText == before)
        {
            set(theirText);
        }
        else
        {
            HasConflict = true;
        }
    }
}

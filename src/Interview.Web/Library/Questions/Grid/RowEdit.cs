using Interview.Exchange;

namespace Interview.Web.Library.Questions.Grid;

/// <summary>A change to some rows. A null value leaves a field as it is, and an empty one clears it.</summary>
internal sealed record RowEdit(string? Kind = null, string? Topic = null, string? Points = null)
{
    /// <summary>Returns the row's new source. A row that can't become the kind keeps its own.</summary>
    public string Apply(GridRow row)
    {
        var source = row.Question.Source;
        if (Kind is not null && Kind != row.Question.Kind && row.Kinds.Contains(Kind, StringComparer.Ordinal))
        {
            source = QuestionSource.ChangeKind(source, Kind);
        }

        if (Topic is not null)
        {
            source = QuestionSource.SetField(source, "team-topic", Topic);
        }

        if (Points is not null)
        {
            source = QuestionSource.SetField(source, "points", Points);
        }

        return source;
    }

    /// <summary>Combines this edit with an earlier one. This one wins where both change a field.</summary>
    public RowEdit AddTo(RowEdit? earlier) =>
        new(Kind ?? earlier?.Kind, Topic ?? earlier?.Topic, Points ?? earlier?.Points);

    public static string? NullIfBlank(string? text) => string.IsNullOrWhiteSpace(text) ? null : text.Trim();
}

using Interview.Data.Questions;

namespace Interview.Web.Library.Questions.Imports;

/// <summary>An import in progress: its source, what was read from it, and the user's choices.</summary>
public sealed class ImportSession
{
    /// <summary>What was last read, or null if there's no source.</summary>
    internal ImportPreview? Preview { get; private set; }

    /// <summary>The source, or null if it can't be edited.</summary>
    internal string? Text { get; set; } = "";

    /// <summary>The choices by <see cref="ImportRow.Key"/>, so that they survive edits to other questions.</summary>
    internal Dictionary<string, ImportChoice> Choices { get; set; } = [with(StringComparer.Ordinal)];

    /// <summary>Whether reading the same source again may give another result.</summary>
    internal bool IsStale { get; set; }

    internal string FileName => Preview?.File.Name ?? ImportFile.PastedName;

    internal void Clear()
    {
        Preview = null;
        Text = "";
        Choices.Clear();
    }

    internal void Show(ImportPreview preview, OwnQuestions parser)
    {
        Preview = preview;

        // A busy server may read it on the next try.
        IsStale = preview.Problem is not null;
        Choose(preview.Rows, row => Choices.GetValueOrDefault(row.Key, row.Choice), parser);
    }

    internal void Choose(IEnumerable<ImportRow> rows, Func<ImportRow, ImportChoice> choose, OwnQuestions parser)
    {
        var reworded = new List<ImportRow>();
        foreach (var row in rows)
        {
            var wasCorrected = row.IsCorrected;
            SetChoice(row, choose(row));
            if (row.IsCorrected != wasCorrected)
            {
                row.Match = null;
                reworded.Add(row);
            }
        }

        if (reworded.Count > 0 && Preview is { } preview)
        {
            new ImportMatcher(parser, preview.Existing.ListUnmatched(preview.Rows), preview.ColumnParts)
                .Match(reworded, CancellationToken.None);
        }
    }

    /// <summary>Keeps the source only if some of it still needs the user's attention.</summary>
    internal void MarkAdded(IEnumerable<ImportRow> rows)
    {
        foreach (var row in rows)
        {
            SetChoice(row, row.Choice with { IsAdded = true });
        }

        if (Preview is { HeldBackCount: 0, HasLostText: false })
        {
            Clear();
        }
    }

    /// <summary>Offers questions again, unchecked, after their import was undone.</summary>
    internal void MarkUndone(IEnumerable<ImportRow> rows)
    {
        foreach (var row in rows.Where(row => Choices.ContainsKey(row.Key)))
        {
            SetChoice(row, row.Choice with { IsAdded = false, IsSkipped = true });
        }

        IsStale = true;
    }

    private void SetChoice(ImportRow row, ImportChoice choice)
    {
        row.Choice = choice;
        if (choice == new ImportChoice())
        {
            Choices.Remove(row.Key);
        }
        else
        {
            Choices[row.Key] = choice;
        }
    }
}

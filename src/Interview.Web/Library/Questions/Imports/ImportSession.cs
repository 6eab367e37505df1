using System.Collections.Immutable;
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

    /// <summary>Returns the set that an import is for: an empty ID for a new one, or null for none.</summary>
    internal Func<ImportPreview, Guid?> FindSet { get; set; } = _ => null;

    /// <summary>The last change that could be made to other questions, too.</summary>
    internal RepeatableChange? LastChange { get; set; }

    internal string FileName => Preview?.File.Name ?? ImportFile.PastedName;

    internal void Clear()
    {
        Preview = null;
        Text = "";
        Choices.Clear();
        LastChange = null;
    }

    internal void Show(ImportPreview preview, OwnQuestions parser)
    {
        Preview = preview;

        // A busy server may read it on the next try.
        IsStale = preview.Problem is not null;
        LastChange = null;
        Choose(preview.Rows, row => Choices.GetValueOrDefault(row.Key, row.Choice), parser);
    }

    internal void Choose(IEnumerable<ImportRow> rows, Func<ImportRow, ImportChoice> choose, OwnQuestions parser)
    {
        foreach (var row in rows)
        {
            SetChoice(row, choose(row));
        }

        if (Preview is { } preview)
        {
            SetRows(preview, [.. preview.Rows.SelectMany(row => ApplyFix(row, parser))], parser);
        }
    }

    /// <summary>Takes back all fixes to a question as it was read.</summary>
    internal void Restore(ImportRow root, OwnQuestions parser)
    {
        if (Preview is not { } preview)
        {
            return;
        }

        foreach (var key in Choices.Keys.Where(key => key.StartsWith(root.Key + '/', StringComparison.Ordinal))
            .ToList())
        {
            Choices.Remove(key);
        }

        SetChoice(root, new ImportChoice());
        LastChange = null;
        SetRows(preview, [.. preview.Rows.Select(row => row.Root == root ? root : row).Distinct()], parser);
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

    private IEnumerable<ImportRow> ApplyFix(ImportRow row, OwnQuestions parser)
    {
        if (row is not { Choice.Fix: { } fix, Fixable: { } fixable })
        {
            return [row];
        }

        var parts = fixable.Apply(fix).Zip(parser.NewIds(), (part, id) =>
            (Fixable: part, parser.Parse(id, part.WriteForPreview(id)).Question)).ToList();

        // A fix that would lose a part changes nothing.
        if (parts.Exists(part => part.Question is null))
        {
            SetChoice(row, row.Choice with { Fix = null });
            return [row];
        }

        row.Match = null;
        return parts.Index().SelectMany(part =>
        {
            var key = $"{row.Key}/{fix.Kind}{fix.Position}.{part.Index}";
            var fixedRow = new ImportRow(part.Item.Question!, key)
            {
                CardKey = part.Index == 0 ? row.CardKey : key,
                Line = row.Line,
                Doubts = part.Item.Fixable.Doubts,
                Fixable = part.Item.Fixable,
                Parent = row,
                Choice = Choices.GetValueOrDefault(key) ?? new ImportChoice { IsSkipped = row.Choice.IsSkipped },
            };
            return ApplyFix(fixedRow, parser);
        });
    }

    private void SetRows(ImportPreview preview, ImmutableArray<ImportRow> rows, OwnQuestions parser)
    {
        var reworded = rows.Except(preview.Rows).ToList();
        if (reworded.Count > 0)
        {
            new ImportMatcher(parser, preview.Existing.ListUnmatched(rows), preview.ColumnParts)
                .Match(reworded, CancellationToken.None);
        }

        Preview = preview with { Rows = rows };
        var set = FindSet(Preview);
        var otherSets = preview.Existing.Sets.Where(other => other.Id != set).ToList();
        foreach (var row in rows)
        {
            row.OtherSets = otherSets;
            row.IsForOneSet = set is not null;
        }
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

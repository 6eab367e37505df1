using Interview.Exchange.Items;
using Interview.Exchange.Spreadsheets;
using Interview.Exchange.Unused;

namespace Interview.Exchange;

/// <summary>Collects the questions, images, warnings, and unused text during an import.</summary>
/// <param name="progress">Receives the running count after each question.</param>
/// <param name="subject">The name of the destination subject.</param>
/// <param name="add">Receives each question as soon as it's read, and returns the text of its file.</param>
internal sealed class ImportCollector(
    IProgress<int>? progress = null, string subject = "module", Func<Item, string>? add = null)
{
    private const int MaxItems = 250_000;
    private const int MaxNotes = 50_000;
    private const int MaxUnused = 200_000;
    private const int MaxNameLength = 60;

    private readonly List<Note> _notes = [];
    private readonly HashSet<Note> _seenNotes = [];
    private readonly List<UnusedText> _unused = [];
    private int _attempts;

    /// <summary>The user's choices, in case the file is a table with one row per question.</summary>
    public SheetOptions SheetOptions { get; init; } = new();

    /// <summary>The column layout, if the file is a table with one row per question.</summary>
    public SheetLayout? Layout { get; set; }

    /// <summary>The text of a question set's own file, if there is one.</summary>
    public string? SetText { get; set; }

    /// <summary>The number of questions read so far.</summary>
    public int Count { get; private set; }

    /// <summary>The warnings about skipped questions and content, in file order.</summary>
    public IReadOnlyList<Note> Notes => _notes;

    /// <summary>The text that no question has, in file order.</summary>
    public IEnumerable<UnusedText> Unused => _unused.OrderBy(
        text => (text.Reason == UnusedReason.OtherSheet, text.QuestionsAbove, text.Source.Line));

    /// <summary>The keys and sections of a question that the file has a column for.</summary>
    public HashSet<string> ColumnParts { get; } = [with(StringComparer.Ordinal)];

    /// <summary>The pictures that the questions show.</summary>
    public ImportedPictures Album { get; } = new(subject);

    /// <summary>The warning for the first skipped question, or null if none was skipped.</summary>
    public Note? FirstSkipped { get; private set; }

    /// <summary>Reads and adds a question, or skips it with a warning if it's unsupported.</summary>
    /// <param name="line">The line on which it begins, from 1.</param>
    /// <param name="name">The question's title or first words.</param>
    /// <param name="source">The question's text in the file. What the question lacks of it is unused.</param>
    /// <returns>Whether the question was added.</returns>
    public bool Take(int line, string name, Func<Item> read, IEnumerable<SourceText> source)
    {
        var earlierAttempts = _attempts;
        _attempts++;
        if (earlierAttempts == MaxItems)
        {
            throw new UnreadableException($"The file has more than {MaxItems} questions.", line);
        }

        var countBefore = Count;
        Try(line, name, () => Add(Validate(read()), source), source);
        progress?.Report(Count);
        return Count > countBefore;
    }

    /// <summary>Runs an action for a question, and reports the question as skipped if the action fails.</summary>
    public void Try(int line, string name, Action work, IEnumerable<SourceText> source)
    {
        try
        {
            work();
        }
        catch (UnreadableException e)
        {
            Skip(e.Line > 0 ? e.Line : line, name, e.Message, source);
        }
        catch (OverflowException)
        {
            Skip(line, name, "A number in it is too large.", source);
        }
    }

    /// <summary>Reports a skipped question.</summary>
    /// <param name="line">The line, from 1.</param>
    /// <param name="name">The question's title or first words.</param>
    /// <param name="why">The reason, as a sentence.</param>
    /// <param name="source">The question's text in the file, which is now unused.</param>
    public void Skip(int line, string name, string why, IEnumerable<SourceText> source) =>
        Skip(line, name, UnusedReason.ForSkipped(why), source);

    /// <summary>Reports a skipped question, for a reason that has a heading of its own.</summary>
    public void Skip(int line, string name, UnusedReason reason, IEnumerable<SourceText> source)
    {
        var note = new Note(line, $"{QuoteName(name)} was skipped. {reason.Description}");
        Skip(line, note.What);

        var parts = source.ToList();
        if (parts.Count > 0)
        {
            var text = string.Join('\n', parts.Select(part => part.Text)).Trim();
            var wholeRow = Layout is { IsWorksheet: true } ? $"Row {line}" : null;
            var location = parts.Count == 1 ? parts[0].Location : wholeRow;
            AddUnused(parts[0] with { Text = text, Location = location }, reason, note);
        }
    }

    /// <summary>Reports a Moodle category, which questions have no place for.</summary>
    public void SkipCategory(int line, string category)
    {
        var note = new Note(line, $"The category \"{category}\" was skipped.");
        Note(line, note.What);
        AddUnused(new SourceText(line, category), UnusedReason.Category, note);
    }

    /// <summary>Reports text that no question has.</summary>
    /// <param name="note">The note that also reports it, if there is one.</param>
    public void AddUnused(SourceText source, UnusedReason reason, Note? note = null)
    {
        if (string.IsNullOrWhiteSpace(source.Text))
        {
            return;
        }

        if (_unused.Count < MaxUnused)
        {
            _unused.Add(new UnusedText(source, reason, Count) { Note = note });
        }
        else
        {
            Note(_unused[^1].Source.Line, "From here on, there's too much unused text to list.");
        }
    }

    /// <summary>Quotes and truncates a question's title or text for use in a warning.</summary>
    public static string QuoteName(string name)
    {
        var words = string.Join(' ', name.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        if (words.Length == 0)
        {
            return "A question";
        }

        if (words.Length <= MaxNameLength)
        {
            return $"\"{words}\"";
        }

        return $"\"{words[..MaxNameLength].TrimEnd()}…\"";
    }

    /// <summary>Reports a skipped question with a custom message.</summary>
    public void Skip(int line, string what)
    {
        Note(line, what);
        FirstSkipped ??= new Note(line, what);
    }

    /// <summary>Adds a warning about skipped or changed content.</summary>
    /// <param name="line">The line, from 1.</param>
    /// <param name="what">The message, as a sentence.</param>
    public void Note(int line, string what)
    {
        var note = new Note(line, _notes.Count < MaxNotes ? what : "From here on, there are too many notes to list.");
        if (_notes.Count <= MaxNotes && _seenNotes.Add(note))
        {
            _notes.Add(note);
        }
    }

    private void Add(Item item, IEnumerable<SourceText> source)
    {
        var file = add?.Invoke(item);
        Count++;
        if (file is null)
        {
            return;
        }

        var words = new QuestionWords($"{file}\n{Sections.GetExportedSources(item.Explanation)}");
        foreach (var part in source.Where(part => !words.ContainsAll(part.Content)))
        {
            AddUnused(part, UnusedReason.NotInQuestion);
        }
    }

    private static Item Validate(Item item)
    {
        if (item.Prompt.Length == 0)
        {
            throw new UnreadableException("It has no question text.", item.Line);
        }

        var isJudged = item.Kind is ItemKind.TrueFalse or ItemKind.Numeric;
        if (isJudged && !item.Parts.Any(part => part.IsRight))
        {
            throw new UnreadableException("None of its answers is marked correct.", item.Line);
        }

        if (item.Prompt.Contains(Gaps.Impossible, StringComparison.Ordinal))
        {
            throw new UnreadableException(
                "The answer for its gap is empty, or contains braces or a vertical bar.", item.Line);
        }

        return item;
    }
}

/// <summary>An import warning or error, with its line number.</summary>
/// <param name="Line">The line, from 1.</param>
/// <param name="What">The message, as a sentence.</param>
public sealed record Note(int Line, string What);

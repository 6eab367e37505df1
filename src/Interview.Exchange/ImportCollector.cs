using Interview.Exchange.Items;
using Interview.Exchange.Spreadsheets;

namespace Interview.Exchange;

/// <summary>Collects the questions, images, and warnings during an import.</summary>
/// <param name="progress">Receives the running count after each question.</param>
/// <param name="module">The name of the destination module.</param>
/// <param name="add">Receives each question as soon as it's read.</param>
internal sealed class ImportCollector(
    IProgress<int>? progress = null, string module = "module", Action<Item>? add = null)
{
    private const int MaxItems = 250_000;
    private const int MaxNotes = 50_000;
    private const int MaxNameLength = 60;

    private readonly List<Note> _notes = [];
    private readonly HashSet<Note> _known = [];
    private int _attempts;

    /// <summary>The user's choices, in case the file is a table with one row per question.</summary>
    public SheetOptions SheetOptions { get; init; } = new();

    /// <summary>The column layout, if the file is a table with one row per question.</summary>
    public SheetLayout? Layout { get; set; }

    /// <summary>The number of questions read so far.</summary>
    public int Count { get; private set; }

    /// <summary>The warnings about skipped questions and content, in file order.</summary>
    public IReadOnlyList<Note> Notes => _notes;

    /// <summary>The pictures that the questions show.</summary>
    public ImportedPictures Album { get; } = new(module);

    /// <summary>The warning for the first skipped question, or null if none was skipped.</summary>
    public Note? FirstSkipped { get; private set; }

    /// <summary>Reads and adds a question, or skips it with a warning if it's unsupported.</summary>
    /// <param name="line">The line on which it begins, from 1.</param>
    /// <param name="name">The question's title or first words.</param>
    public void Take(int line, string name, Func<Item> read)
    {
        if (_attempts++ == MaxItems)
        {
            throw new UnreadableException($"The file has more than {MaxItems} questions.", line);
        }

        Try(line, name, () =>
        {
            var item = Validate(read());
            add?.Invoke(item);
            Count++;
        });
        progress?.Report(Count);
    }

    /// <summary>Runs an action for a question, and reports the question as skipped if the action fails.</summary>
    public void Try(int line, string name, Action work)
    {
        try
        {
            work();
        }
        catch (UnreadableException e)
        {
            Skip(e.Line > 0 ? e.Line : line, name, e.Message);
        }
        catch (OverflowException)
        {
            Skip(line, name, "A number in it is too large.");
        }
    }

    /// <summary>Reports a skipped question.</summary>
    /// <param name="line">The line, from 1.</param>
    /// <param name="name">The question's title or first words.</param>
    /// <param name="why">The reason, as a sentence.</param>
    public void Skip(int line, string name, string why) => Skip(line, $"{QuoteName(name)} was skipped. {why}");

    /// <summary>Quotes and truncates a question's title or text for use in a warning.</summary>
    public static string QuoteName(string name)
    {
        var words = string.Join(' ', name.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        return words.Length == 0 ? "A question"
            : words.Length <= MaxNameLength ? $"\"{words}\""
            : $"\"{words[..MaxNameLength].TrimEnd()}…\"";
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
        if (_notes.Count <= MaxNotes && _known.Add(note))
        {
            _notes.Add(note);
        }
    }

    private static Item Validate(Item item)
    {
        var isJudged = item.Kind is ItemKind.TrueFalse or ItemKind.Numeric;
        var why = item.Prompt.Length == 0 ? "It has no question text."
            : isJudged && !item.Parts.Any(part => part.IsRight) ? "None of its answers is marked correct."
            : item.Prompt.Contains(Gaps.Impossible, StringComparison.Ordinal)
                ? "The answer for its gap is empty, or contains braces or a vertical bar."
            : null;
        return why is null ? item : throw new UnreadableException(why, item.Line);
    }
}

/// <summary>An import warning or error, with its line number.</summary>
/// <param name="Line">The line, from 1.</param>
/// <param name="What">The message, as a sentence.</param>
public sealed record Note(int Line, string What);

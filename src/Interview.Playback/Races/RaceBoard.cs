using System.Collections.Immutable;
using Interview.Simulation.Programs;
using Interview.Simulation.Races;

namespace Interview.Playback.Races;

/// <summary>Lays out a run as cards in numbered rows. Time runs down, and row 1 has the headings.</summary>
public sealed class RaceBoard
{
    /// <summary>A command this short, such as COMMIT, shares a row with its result.</summary>
    private const int MaxInlineLength = 8;

    private readonly List<RaceCard> _cards = [];
    private readonly List<StaleNote> _notes = [];

    /// <summary>The value that each client last read from each column.</summary>
    private readonly Dictionary<(int Client, int Column), long> _reads = [];

    /// <summary>The client that took each Redis key with NX.</summary>
    private readonly int?[] _keyHolders;

    public RaceBoard(RaceRun run)
    {
        Run = run;
        Columns = [.. RaceColumn.ListAll(run.Program)];
        _keyHolders = new int?[Columns.Length];
        foreach (var turn in run.ListTurns())
        {
            LastRow++;
            _cards.Add(new RaceCard(turn[0].Thread, LastRow));
            foreach (var happening in turn)
            {
                Add(happening);
            }
        }
    }

    public RaceRun Run { get; }

    public ImmutableArray<RaceColumn> Columns { get; }

    /// <summary>One card for each turn of the run.</summary>
    public IReadOnlyList<RaceCard> Cards => _cards;

    public IReadOnlyList<StaleNote> Notes => _notes;

    public int LastRow { get; private set; } = 1;

    private ConcurrentProgram Program => Run.Program;

    /// <summary>Lists each stretch of rows during which a client holds a column's lock.</summary>
    internal IEnumerable<(int Client, int FirstRow, int LastRow)> ListLocks(int column)
    {
        var finished = _cards.Where(card => card.LastRow is not null).OrderBy(card => card.LastRow).ToList();
        foreach (var (index, card) in finished.Index())
        {
            var previous = finished.ElementAtOrDefault(index - 1)?.Values[column].Holder;
            if (card.Values[column].Holder is { } holder && holder != previous)
            {
                var release = finished.Skip(index).FirstOrDefault(later => later.Values[column].Holder != holder);
                yield return (holder, card.LastRow!.Value, release?.LastRow ?? LastRow);
            }
        }
    }

    private RaceCardKind GetKind(ExecutedStatement executed) => executed switch
    {
        { Statement: Crash or Restart } => RaceCardKind.Crash,
        { Result.Error: not null } => RaceCardKind.Error,
        { Statement: Read or LockingRead or SumRows or GetKey or PollEvents or ClaimEvents } => RaceCardKind.Read,
        { Statement: Begin or Require or Branch or Compute or Skip or Sleep or After } => RaceCardKind.Local,
        { Statement: Update or CompareAndSet or Insert or SetKey, Result.Values: [] } => RaceCardKind.Miss,
        { Statement: PublishEvents, Result.Values: [] } => RaceCardKind.Local,
        { Statement: Count count } when IsHidden(count.Counter) => RaceCardKind.Local,
        _ => RaceCardKind.Write,
    };

    private bool IsHidden(string counter) =>
        Run.Program.Labels.HiddenCounters.Contains(counter, StringComparer.Ordinal);

    /// <summary>Labels replace a card's pseudocode, unless it's highlighted.</summary>
    private static bool ShowsCode(Statement statement, Happening step) => statement switch
    {
        { IsHighlighted: true } => true,
        Require => statement.FailureLabel is null,
        Assign or Branch => step.Statements.All(other => other.Statement is { Label: null, FailureLabel: null }),
        _ => true,
    };

    private static bool SavesColumn(ExecutedStatement executed, RaceColumn column) => executed switch
    {
        { Statement: Commit, Result.Error: null } => column.Read(executed.Before).Writer == executed.Thread,
        { Statement: Write write } =>
            write.Variable == column.Name && executed.Before.Threads[executed.Thread].Open is null,
        _ => false,
    };

    private void Add(Happening happening)
    {
        var index = _cards.FindLastIndex(card => card.Client == happening.Thread);
        var card = _cards[index];

        // A card that resumes already shows the statement that was waiting.
        var sent = happening.Statements.Skip(card.WaitsFor is null ? 0 : 1)
            .Where(executed => ShowsCode(executed.Statement, happening));
        var finished = happening.Statements.Where(executed => executed.Result.Holder is null).ToList();
        card = card with
        {
            Commands = [.. card.Commands, .. sent.Select(FormatCommand).OfType<Command>()],
            WaitsFor = card.WaitsFor ?? happening.Statements[^1].Result.Holder,
            Kind = finished.Select(GetKind).Append(card.Kind).Max(),
            Result = Describe(card.Result, finished),
        };
        if (card.WaitsFor is not null || card.Commands.Sum(command => command.Text.Length) > MaxInlineLength)
        {
            LastRow++;
        }

        _cards[index] = card;
        finished.ForEach(Track);
        if (happening.Kind != HappeningKind.Waits)
        {
            AddNotes(happening);
            _cards[index] = card with
            {
                LastRow = LastRow,
                Values = [.. Columns.Select((_, column) => ReadValue(happening, column))],
            };
            LastRow += _notes.Count(note => note.Row == LastRow);
        }
    }

    private Command? FormatCommand(ExecutedStatement executed)
    {
        if (new CommandFormatter(Program, executed).Format() is not { } command)
        {
            return null;
        }

        if (!executed.Statement.IsHighlighted)
        {
            return command with { KeyClause = null };
        }

        return command with { KeyClause = command.KeyClause ?? command.Text };
    }

    private string Describe(string earlierResult, List<ExecutedStatement> finished)
    {
        if (finished.Count > 0 && finished[^1].Result.Error is not null)
        {
            return new CommandFormatter(Program, finished[^1]).Error!;
        }

        var parts = finished.Select(executed => new StatementDescriber(Run.System, executed).Describe());
        return string.Join(". ", parts.Prepend(earlierResult).Where(part => part.Length > 0));
    }

    /// <summary>Records what a client has read, and which Redis locks it takes.</summary>
    private void Track(ExecutedStatement executed)
    {
        var variables = executed.Statement switch
        {
            Read read => [read.Variable],
            GetKey get => [get.Key],
            SumRows { Query: null } sum => Program.ListRows(sum.Table).Select(row => row.Name),
            _ => [],
        };
        foreach (var (variable, value) in variables.Zip(executed.Result.Values))
        {
            _reads[(executed.Thread, Program.Variable(variable))] = value;
        }

        if (executed is { Statement: SetKey { OnlyIfMissing: true } set, Result.Values: [_] })
        {
            _keyHolders[Program.Variable(set.Key)] = executed.Thread;
        }
    }

    private void AddNotes(Happening happening)
    {
        for (var column = 0; column < Program.Variables.Length; column++)
        {
            if (_keyHolders[column] is { } holder && happening.After.Ttls[column] == RedisKeys.Missing)
            {
                _keyHolders[column] = null;
                AddNote(holder, $"{Program.GetName(holder)} no longer has the key");
            }

            if (happening.Before.Values[column] != happening.After.Values[column])
            {
                AddStaleReadNotes(happening.After, column);
            }
        }
    }

    private void AddStaleReadNotes(ProgramState state, int column)
    {
        for (var client = 0; client < Program.Threads.Length; client++)
        {
            var hasRead = _reads.Remove((client, column), out var seen);
            if (hasRead && seen != state.Values[column] && !Program.HasEnded(state, client))
            {
                var sharesOneNumber = Program.Variables.Length == 1 && Program.Labels.Texts.IsEmpty;
                var staleValue = sharesOneNumber ? Program.FormatValue(seen) : "read";
                AddNote(client, $"{Program.GetName(client)}'s {staleValue} is now stale");
            }
        }
    }

    private void AddNote(int client, string text)
    {
        var others = _notes.FindAll(note => note.Row == LastRow);
        if (others.Exists(note => note.Client == client))
        {
            return;
        }

        var previousCard = _cards.FindLast(card => card.Client == client);
        if (previousCard?.LastRow is { } previousRow)
        {
            _notes.Add(new StaleNote(client, previousRow + 1, LastRow, LastRow + others.Count + 1, text));
        }
    }

    private RaceValue ReadValue(Happening happening, int column)
    {
        var read = Columns[column].Read;
        var value = read(happening.After);
        var isSaved = value.Text != read(happening.Before).Text
            || happening.Statements.Any(executed => SavesColumn(executed, Columns[column]));
        return value with { Holder = value.Holder ?? _keyHolders[column], IsSaved = isSaved };
    }
}

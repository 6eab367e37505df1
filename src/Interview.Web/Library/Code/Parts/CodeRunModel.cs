using System.Collections.Immutable;
using System.Text.Json;
using Interview.Judge;

namespace Interview.Web.Library.Code.Parts;

/// <summary>A failing run, prepared for display. code/run.js gets it as JSON.</summary>
/// <param name="Title">What kind of run it is.</param>
/// <param name="Verdict">The verdict's name.</param>
/// <param name="End">The verdict's message, which the last step doesn't repeat.</param>
/// <param name="Check">The check's source, or null if it's hidden, in which case no step refers to its lines.</param>
/// <param name="Length">The total number of steps, including any omitted from a long run.</param>
internal sealed record CodeRunModel(
    string Title,
    string Verdict,
    string End,
    string Code,
    string? Check,
    int Length,
    ImmutableArray<CodeRunThread> Threads,
    ImmutableArray<CodeRunStep> Steps)
{
    /// <summary>A longer run shows only its last relevant steps.</summary>
    public const int MaxSteps = 400;

    private const int MaxColumns = 5;
    private const int ColorCount = 5;

    /// <summary>The index of the check's own thread. All other threads are workers.</summary>
    private const int CheckThread = 0;

    /// <summary>Creates the display model for a judgment that has a failing run.</summary>
    public static CodeRunModel Build(Judgment judgment, string code, string? check)
    {
        var run = judgment.Run;
        var lastStep = run[^1] with { Matters = true };
        var shown = run.SetItem(run.Length - 1, lastStep).Index()
            .Where(step => run.Length <= MaxSteps || step.Item.Matters)
            .TakeLast(MaxSteps)
            .ToList();
        var steps = shown.ConvertAll(step => step.Item);
        var numbers = shown.ConvertAll(step => step.Index + 1);
        return new(
            GetTitle(judgment),
            judgment.Verdict.Word(),
            judgment.Message,
            code,
            check,
            run.Length,
            LayOutThreads(judgment.Threads, steps),
            CreateSteps(steps, numbers, hidesCheck: check is null));
    }

    /// <summary>Gets the text of a step's line, or null if it's hidden.</summary>
    public string? FindSourceLine(CodeRunStep step) =>
        (step.InCheck ? Check : Code)?.Split('\n').ElementAtOrDefault(step.Line - 1)?.Trim();

    public string ToJson() => JsonSerializer.Serialize(this, JsonSerializerOptions.Web);

    private static string GetTitle(Judgment judgment)
    {
        var subject = judgment.RunIsShortest ? "The shortest run" : "A run";
        var outcome = judgment.Verdict == Interview.Judge.Verdict.Stuck ? "gets stuck" : "breaks it";
        return $"{subject} that {outcome}";
    }

    /// <summary>Lists the steps. The details of a summary follow it, folded under it.</summary>
    private static ImmutableArray<CodeRunStep> CreateSteps(List<RunStep> steps, List<int> numbers, bool hidesCheck)
    {
        var rows = ImmutableArray.CreateBuilder<CodeRunStep>();
        foreach (var (index, step) in steps.Index())
        {
            var rowIndex = rows.Count;
            var earlierDetailCount = rowIndex - index;
            var fold = FindCollapsedStart(steps, index) + earlierDetailCount;
            rows.Add(CreateStep(step, numbers[index], fold, hidesCheck));
            rows.AddRange(step.Details.Select(detail => CreateStep(detail, numbers[index], rowIndex, hidesCheck)));
        }

        return rows.ToImmutable();
    }

    private static CodeRunStep CreateStep(RunStep step, int number, int? fold, bool hidesCheck)
    {
        var inCheck = step.Place.Source == Source.Check;
        var line = inCheck && hidesCheck ? 0 : step.Place.Line;
        return new(number, step.Thread, line, inCheck, step.Did, step.Told)
        {
            Said = step.Said,
            Matters = step.Matters,
            Fold = fold,
            IsEvent = step.IsEvent,
            IsSummary = !step.Details.IsEmpty,
            Fields = step.Fields,
            Locals = step.Locals,
            Standings = [.. step.Standings.Select(CreatePosition)],
        };
    }

    private static CodeRunPosition CreatePosition(ThreadStanding thread)
    {
        var line = thread.Place is { Source: Source.Code } place ? place.Line : 0;
        var note = thread.Status switch
        {
            ThreadStatus.Waiting => $"waits for {thread.WaitsFor}",
            ThreadStatus.Ended => "has ended",
            _ => "",
        };
        return new(line, note);
    }

    /// <summary>If a step is one of two or more consecutive irrelevant steps, finds the first of them.</summary>
    private static int? FindCollapsedStart(List<RunStep> steps, int index)
    {
        var first = steps.FindLastIndex(index, step => step.Matters) + 1;
        var isCollapsed = first <= index && !steps[first + 1].Matters;
        return isCollapsed ? first : null;
    }

    /// <summary>Threads get columns in the order they first become relevant. The others use the full width.</summary>
    private static ImmutableArray<CodeRunThread> LayOutThreads(ImmutableArray<string> names, List<RunStep> steps)
    {
        var activeThreads = steps.Where(step => step is { Matters: true, IsEvent: false })
            .Select(step => step.Thread).Distinct().ToList();
        var workers = activeThreads.Where(thread => thread > CheckThread).ToList();
        var columns = ChooseColumns(activeThreads, workers);
        var abbreviations = names.Select(Abbreviate).ToList();
        return
        [
            .. names.Select((name, thread) => new CodeRunThread(
                name,
                GetBadge(abbreviations, thread),
                Column: columns.IndexOf(thread) + 1,
                GetColor(workers, thread))),
        ];
    }

    /// <summary>The check's thread gets a column only if no other thread acts.</summary>
    private static List<int> ChooseColumns(List<int> activeThreads, List<int> workers)
    {
        if (workers.Count > MaxColumns)
        {
            return [];
        }

        return workers.Count > 0 ? workers : activeThreads;
    }

    private static string GetBadge(List<string> abbreviations, int thread)
    {
        var abbreviation = abbreviations[thread];
        var isAmbiguous = abbreviations.Count(other => other == abbreviation) > 1;
        return isAmbiguous ? $"{abbreviation[..1]}{thread}" : abbreviation;
    }

    /// <summary>The workers take the colors in turn. All other threads share one more color.</summary>
    private static int GetColor(List<int> workers, int thread)
    {
        var index = workers.IndexOf(thread);
        return index >= 0 ? (index % ColorCount) + 1 : ColorCount + 1;
    }

    /// <summary>"C1" for "Consumer 1", and "Re" for "Relay".</summary>
    private static string Abbreviate(string name)
    {
        var withoutSymbols = new string([.. name.Select(letter => char.IsLetterOrDigit(letter) ? letter : ' ')]);
        var words = withoutSymbols.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return words switch
        {
            [] => "T",
            [var word] => char.ToUpperInvariant(word[0]) + word[1..Math.Min(2, word.Length)],
            [var first, .., var last] => $"{first[0]}{last[0]}".ToUpperInvariant(),
        };
    }
}

/// <summary>A thread of a run.</summary>
/// <param name="Badge">The abbreviation shown next to its current line.</param>
/// <param name="Column">Its column, from 1; 0 if it has none.</param>
/// <param name="Color">Its color, from 1 to 6.</param>
internal sealed record CodeRunThread(string Name, string Badge, int Column, int Color);

/// <summary>A step of a run.</summary>
/// <param name="Number">Its number, from 1.</param>
/// <param name="Thread">Its thread.</param>
/// <param name="Line">The source line, or 0 if it's hidden.</param>
/// <param name="InCheck">Whether the line belongs to the check.</param>
/// <param name="Did">A short label for the action.</param>
/// <param name="Told">A sentence that describes the action.</param>
internal sealed record CodeRunStep(int Number, int Thread, int Line, bool InCheck, string Did, string Told)
{
    public required ImmutableArray<string> Said { get; init; }

    public required bool Matters { get; init; }

    /// <summary>The index of the first step in its collapsed group, or null if it's always shown.</summary>
    public required int? Fold { get; init; }

    public required bool IsEvent { get; init; }

    /// <summary>Whether the step summarizes a call, whose steps follow in a collapsed group.</summary>
    public required bool IsSummary { get; init; }

    public required ImmutableArray<Field> Fields { get; init; }

    public required ImmutableArray<Field> Locals { get; init; }

    public required ImmutableArray<CodeRunPosition> Standings { get; init; }

    public IEnumerable<Field> ListChangedValues() => Locals.Concat(Fields).Where(value => value.Changed);
}

/// <summary>A thread's position after a step.</summary>
/// <param name="Line">Its next line in the code; 0 if it's elsewhere.</param>
/// <param name="Note">What the thread is waiting for, or that it has ended. May be empty.</param>
internal sealed record CodeRunPosition(int Line, string Note);

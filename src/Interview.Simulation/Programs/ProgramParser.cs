using System.Collections.Immutable;

namespace Interview.Simulation.Programs;

/// <summary>Reads the text form of a program.</summary>
internal sealed class ProgramParser(string text)
{
    private readonly ImmutableArray<SharedVariable>.Builder _variables = ImmutableArray.CreateBuilder<SharedVariable>();
    private readonly ImmutableArray<string>.Builder _mutexes = ImmutableArray.CreateBuilder<string>();
    private readonly ImmutableArray<string>.Builder _counters = ImmutableArray.CreateBuilder<string>();
    private readonly List<long> _initialCounters = [];
    private readonly List<(LineReader Line, int At)> _mutexPlaces = [];
    private readonly List<(LineReader Line, int At)> _counterPlaces = [];
    private readonly List<(LineReader Line, int At)> _variablePlaces = [];
    private readonly ImmutableArray<Condition>.Builder _promise = ImmutableArray.CreateBuilder<Condition>();
    private readonly List<(string Name, ImmutableArray<ProgramStep>.Builder Steps)> _threads = [];
    private readonly Dictionary<ProgramPlace, (LineReader Line, int At)> _places = [];
    private (LineReader Line, int At) _whole;
    private ProgramLabels _labels = new();

    public ConcurrentProgram Parse()
    {
        var number = 0;
        foreach (var line in text.Split('\n'))
        {
            number++;
            var reader = new LineReader(line.TrimEnd('\r'), number, _labels.Texts);
            if (!reader.IsAtEnd && !reader.TryTake("#"))
            {
                _whole = (reader, reader.At);
                Line(reader);
            }
        }

        if (number == 0 || _threads.Count == 0)
        {
            throw new LineReader("", number, _labels.Texts).Expected("a declaration or \"thread\" and a name");
        }

        return Build();
    }

    /// <summary>Builds the program, mapping validation errors to source positions.</summary>
    private ConcurrentProgram Build()
    {
        try
        {
            return ParseProgram();
        }
        catch (ProgramRuleException broken)
        {
            var (line, at) = Find(broken.Fault.Place);
            throw line.Fault(at, broken.Fault.Text);
        }
    }

    private ConcurrentProgram ParseProgram() => new(
        _variables.ToImmutable(),
        _mutexes.ToImmutable(),
        _counters.ToImmutable(),
        _promise.ToImmutable(),
        [.. _threads.Select(thread => new ThreadProgram(thread.Name, thread.Steps.ToImmutable()))],
        _labels)
    {
        InitialCounters = [.. _initialCounters],
    };

    private (LineReader Line, int At) Find(ProgramPlace place)
    {
        if (place is { Thread: < 0, Step: >= 0 })
        {
            return _variablePlaces.Concat(_mutexPlaces).Concat(_counterPlaces).ElementAt(place.Step);
        }

        return _places.TryGetValue(place, out var found) ? found : _whole;
    }

    private void Line(LineReader line)
    {
        var at = line.At;
        if (line.TryTake("thread"))
        {
            _places.Add(new ProgramPlace(_threads.Count), (line, at));
            _threads.Add((line.ReadName("the name of the thread"), ImmutableArray.CreateBuilder<ProgramStep>()));
            if (line.TryReadText() is { Length: > 0 } label)
            {
                _labels = _labels with { Threads = _labels.Threads.SetItem(_threads[^1].Name, label) };
            }

            line.ExpectEnd();
        }
        else if (_threads.Count == 0)
        {
            ParseDeclaration(line);
            line.ExpectEnd();
        }
        else
        {
            ParseStep(line);
        }
    }

    private void ParseDeclaration(LineReader line)
    {
        if (DeclarationParser.TryReadStorage(line) is { } storage)
        {
            _variablePlaces.Add((line, line.At));
            _variables.Add(DeclarationParser.ParseVariable(line, storage));
        }
        else if (line.TryTake("mutex"))
        {
            _mutexPlaces.Add((line, line.At));
            _mutexes.Add(line.ReadName("the name of a mutex"));
        }
        else if (line.TryTake("counter") || line.TryTake("state"))
        {
            _counterPlaces.Add((line, line.At));
            _counters.Add(line.ReadName("the name of a counter"));
            _initialCounters.Add(line.TryTake("=") ? line.ReadLiteral().Number : 0);
            if (line.TryTake("hidden"))
            {
                _labels = _labels with { HiddenCounters = _labels.HiddenCounters.Add(_counters[^1]) };
            }
        }
        else if (_promise.Count == 0 && line.TryTake("promise"))
        {
            _places.Add(new ProgramPlace(-1), (line, line.At));
            do
            {
                _promise.Add(line.ReadCondition());
            }
            while (line.TryTake("and"));
        }
        else
        {
            _labels = DeclarationParser.TryParseLabel(line, _labels) ?? throw line.Expected(
                "a declaration (such as shared, key, mutex, counter, or one promise) or \"thread\"");
        }
    }

    private void ParseStep(LineReader line)
    {
        var (thread, steps) = (_threads.Count - 1, _threads[^1].Steps);
        var statements = ImmutableArray.CreateBuilder<Statement>();
        do
        {
            _places.Add(new ProgramPlace(thread, steps.Count, statements.Count), (line, line.At));
            statements.Add(StatementParser.Parse(line));
        }
        while (line.TryTake(";"));

        if (!line.IsAtEnd)
        {
            throw line.Expected("\";\" and a statement, or the end of the line");
        }

        steps.Add(new ProgramStep(statements.ToImmutable()));
    }
}

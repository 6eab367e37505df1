using System.Collections.Immutable;
using System.Globalization;

namespace Interview.Questions.Reading;

/// <summary>The files of one folder, such as <c>guides</c>. Each is parsed once, on first use.</summary>
/// <remarks>Their text is read immediately, so a later edit can't mix two versions of the content.</remarks>
/// <typeparam name="T">The result of parsing a file, whether or not it has errors.</typeparam>
internal sealed class ContentFiles<T>
    where T : class
{
    private readonly OrderedDictionary<string, Lazy<ParsedFile>> _files = [with(StringComparer.Ordinal)];
    private readonly Lazy<ImmutableArray<ParsedFile>> _all;

    public ContentFiles(
        ContentFolders folders, string folder, Func<string, BankFile, T> parse, string extension = ".md")
    {
        foreach (var name in folders.ListNames(folder, extension))
        {
            var file = folders.Read($"{folder}/{name}{extension}");
            _files.Add(name, new(() => Parse(name, file, parse)));
        }

        _all = new(ParseAll);
    }

    public IEnumerable<string> Names => _files.Keys;

    /// <summary>All results, by name in ordinal order.</summary>
    public ImmutableArray<T> All => [.. _all.Value.Select(file => file.Result)];

    public IEnumerable<Fault> Faults => _all.Value.SelectMany(file => file.Faults);

    /// <summary>How many of the files have been parsed so far.</summary>
    public int ParsedCount => _files.Values.Count(file => file.IsValueCreated);

    /// <summary>The result for one file, or null if there's no such file. No other file is parsed.</summary>
    public T? Find(string name) => _files.TryGetValue(name, out var file) ? file.Value.Result : null;

    /// <summary>One action for each file, which parses it unless that has been done.</summary>
    public IEnumerable<Action> ListParseSteps() => _files.Values.Select(file => (Action)(() => _ = file.Value));

    private static ParsedFile Parse(string name, BankFile file, Func<string, BankFile, T> parse)
    {
        // Everyone shares the result, so it can't depend on the locale of the visitor who needs it first.
        var culture = CultureInfo.CurrentCulture;
        CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
        try
        {
            return new ParsedFile(parse(name, file), file.Faults.ToImmutableArray());
        }
        finally
        {
            CultureInfo.CurrentCulture = culture;
        }
    }

    private ImmutableArray<ParsedFile> ParseAll()
    {
        var options = new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount };
        Parallel.ForEach(_files.Values, options, file => _ = file.Value);
        return [.. _files.Values.Select(file => file.Value)];
    }

    private sealed record ParsedFile(T Result, ImmutableArray<Fault> Faults);
}

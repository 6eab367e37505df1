using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Collections.Immutable;
using Interview.Questions.Mocks;
using Interview.Questions.Reading;
using Interview.Questions.Scripts.Matching;

namespace Interview.Questions.Scripts;

/// <summary>The optional files in a bank's <c>interviewer</c> folder, loaded lazily for fast startup.</summary>
public sealed class MockScripts
{
    private const string Folder = "interviewer";
    private const string VectorsPath = $"{Folder}/vectors.bin";
    private const string Header = "mock\tquestion\texpected";

    private readonly ContentFolders _content;
    private readonly Lazy<CommonIntents> _common;
    private readonly Lazy<WordVectors?> _vectors;
    private readonly Registers _registers;
    private readonly FrozenDictionary<string, MockVersion> _current;

    // By snapshot. It grows only when someone edits a mock, and is dropped with the bank.
    private readonly ConcurrentDictionary<(string Slug, string Snapshot), MockVersion?> _restored = new();

    public MockScripts(ContentFolders content, ImmutableArray<ReadMock> mocks, Registers registers)
    {
        _content = content;
        _registers = registers;
        _common = new(() => CommonIntents.Read(ReadOptional($"{Folder}/intents.yaml", "{}")));
        _vectors = new(ReadVectors);
        _current = mocks.Where(mock => mock.Mock is not null)
            .ToFrozenDictionary(mock => mock.Slug, CreateCurrentVersion, StringComparer.Ordinal);
    }

    public Lexicon Lexicon =>
        field ??= new(ReadOptional($"{Folder}/synonyms.txt", "").Text, _vectors.Value ?? WordVectors.None);

    /// <summary>The errors in the files, including mismatches with the mock interviews.</summary>
    public IEnumerable<Fault> Faults => _common.Value.Faults
        .Concat(_current.Values.SelectMany(version => version.Parsed.Value.Faults.ToImmutableArray()))
        .Concat(_current.Keys.SelectMany(CheckExamples))
        .Concat(FindOrphans("answers", ".yaml"))
        .Concat(FindOrphans("questions", ".tsv"))
        .Concat(CheckVectors());

    /// <summary>The script of a mock of this bank, or of one that <see cref="FindMock"/> restored.</summary>
    public MockScript GetScript(MockInterview mock)
    {
        var restored = _restored.Values.FirstOrDefault(version => ReferenceEquals(version?.Mock, mock));
        return (restored ?? _current[mock.Slug]).Parsed.Value.Script;
    }

    /// <summary>The serialized <see cref="MockSource"/> of a mock, or null if the bank has no such mock.</summary>
    public string? CreateSnapshot(string slug) => _current.GetValueOrDefault(slug)?.Snapshot.Value;

    /// <summary>A mock as it was in a snapshot. Without a snapshot, the bank's current version, if any.</summary>
    public MockInterview? FindMock(string slug, string? snapshot)
    {
        if (snapshot is null || snapshot == CreateSnapshot(slug))
        {
            return _current.GetValueOrDefault(slug)?.Mock;
        }

        return _restored.GetOrAdd((slug, snapshot), key => Restore(key.Slug, key.Snapshot))?.Mock;
    }

    private MockVersion CreateCurrentVersion(ReadMock mock)
    {
        var script = new Lazy<BankFile>(() => ReadOptional(MockSource.ScriptPath(mock.Slug), MockSource.EmptyScript));
        return CreateVersion(mock, script);
    }

    /// <summary>Returns <see cref="WordVectors.None"/> if the file is absent, and null if it's invalid.</summary>
    private WordVectors? ReadVectors()
    {
        if (!_content.Has(VectorsPath))
        {
            return WordVectors.None;
        }

        return WordVectors.Read(File.ReadAllBytes(_content.GetPath(VectorsPath)));
    }

    private Fault[] CheckVectors()
    {
        if (_vectors.Value is null)
        {
            return [new Fault(VectorsPath, 1, "This isn't a word vector file.", "Regenerate it, or delete it.")];
        }

        return [];
    }

    /// <summary>The faults in a snapshot's script, such as unknown keys, are never reported.</summary>
    private MockVersion? Restore(string slug, string snapshot)
    {
        var source = MockSource.Deserialize(snapshot);
        var mock = MockReader.Read(slug, BankFile.FromText(MockSource.MockPath(slug), source.Mock), _registers.Lenient);
        if (mock.Mock is null)
        {
            return null;
        }

        var script = BankFile.FromText(MockSource.ScriptPath(slug), source.Script);
        return CreateVersion(mock, new Lazy<BankFile>(script));
    }

    private MockVersion CreateVersion(ReadMock mock, Lazy<BankFile> script) => new(
        mock.Mock!,
        Snapshot: new(() => new MockSource(mock.File.Text, script.Value.Text).Serialize()),
        Parsed: new(() => Read(mock, script.Value)));

    private (MockScript, FaultList) Read(ReadMock mock, BankFile file)
    {
        var reader = new ScriptReader(mock, file, _registers);
        var script = reader.Read(_common.Value, (draft, synonyms) => CreateMatcher(mock.Slug, draft, synonyms));
        return (script, file.Faults);
    }

    private QuestionMatcher CreateMatcher(
        string slug, MockScript script, ImmutableArray<ImmutableArray<string>> synonyms)
    {
        // The "several" intent is chosen by the number of questions in a message, not by their words.
        var intents = script.Intents.RemoveAll(intent => intent.Id == "several");
        var examples = ReadExamples(ExamplesFile(slug));
        var finder = new IntentFinder(intents, synonyms, examples, _vectors.Value ?? WordVectors.None);
        return new QuestionMatcher(finder, script.Find("summary"));
    }

    private BankFile ExamplesFile(string slug) => ReadOptional($"{Folder}/questions/{slug}.tsv", "");

    private static List<LabeledQuestion> ReadExamples(BankFile file)
    {
        var examples = new List<LabeledQuestion>();
        foreach (var (index, line) in file.Text.Split('\n').Index())
        {
            var isBlankOrComment = string.IsNullOrWhiteSpace(line) || line[0] == '#';
            if (isBlankOrComment || line.Equals(Header, StringComparison.OrdinalIgnoreCase))
            {
                continue;
            }

            if (line.Split('\t', StringSplitOptions.TrimEntries) is [var mock, var question, var expected]
                && question.Length > 0)
            {
                examples.Add(new LabeledQuestion(index + 1, mock, question, expected));
            }
            else
            {
                file.Faults.Add(
                    index + 1,
                    "This isn't a valid example.",
                    "Write the mock, a tab, the question, a tab, and its id.");
            }
        }

        return examples;
    }

    private IEnumerable<Fault> CheckExamples(string slug)
    {
        var file = ExamplesFile(slug);
        foreach (var example in ReadExamples(file))
        {
            if (example.Mock != slug)
            {
                file.Faults.Add(
                    example.Line, $"This question is for \"{example.Mock}\".", "Move it to that mock's file.");
            }
            else if (example.UnknownTo(_current[slug].Parsed.Value.Script).FirstOrDefault() is { } id)
            {
                file.Faults.Add(example.Line, $"The mock has no answer \"{id}\".", "Name one of its ids, or none.");
            }
        }

        return file.Faults.ToImmutableArray();
    }

    private IEnumerable<Fault> FindOrphans(string subfolder, string extension) =>
        from slug in _content.ListNames($"{Folder}/{subfolder}", extension)
        where !slug.Contains('/', StringComparison.Ordinal) && !_content.Has($"mocks/{slug}.md")
        select new Fault(
            $"{Folder}/{subfolder}/{slug}{extension}",
            1,
            $"There is no mocks/{slug}.md.",
            "Name the file after its mock.");

    private BankFile ReadOptional(string path, string fallbackText) =>
        _content.Has(path) ? _content.Read(path) : BankFile.FromText(path, fallbackText);

    private sealed record MockVersion(
        MockInterview Mock, Lazy<string> Snapshot, Lazy<(MockScript Script, FaultList Faults)> Parsed);
}

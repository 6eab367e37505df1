using System.Collections.Immutable;
using Interview.Questions.Rendering;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace Interview.Questions.Reading;

/// <summary>Parses YAML with line numbers. Aliases are rejected because they can expand enormously.</summary>
public sealed class YamlReader
{
    private readonly int _linesBefore;
    private readonly FaultList _faults;
    private readonly Parser _parser;
    private readonly int _lineCount;

    private YamlReader(string yaml, int linesBefore, FaultList faults)
    {
        _linesBefore = linesBefore;
        _faults = faults;
        _parser = new Parser(new StringReader(yaml));
        _lineCount = yaml.TrimEnd('\n').Count('\n') + 1;
    }

    /// <summary>Parses a whole YAML file, or returns null if it can't be read as a mapping.</summary>
    public static YamlMap? ReadFile(BankFile file) =>
        file.IsReadable ? Read(file.Text, linesBefore: 0, file.Faults) : null;

    /// <summary>Parses a YAML mapping, or reports an error and returns null.</summary>
    /// <param name="linesBefore">How many lines of the file come before it.</param>
    /// <param name="faults">Collects the errors.</param>
    internal static YamlMap? Read(string yaml, int linesBefore, FaultList faults)
    {
        if (TextLimits.CheckYaml(yaml) is { } excess)
        {
            faults.Add([excess with { Line = excess.Line + linesBefore }]);
            return null;
        }

        var reader = new YamlReader(yaml, linesBefore, faults);
        try
        {
            return reader.ReadDocument();
        }
        catch (YamlException e)
        {
            reader.ReportUnreadable((int)e.Start.Line, e.Message.TrimEnd('.'));
        }
        catch (InvalidOperationException)
        {
            // The scanner throws this, without a position, for some unclosed brackets.
            reader.ReportUnreadable((int)(reader._parser.Current?.Start.Line ?? 1), "a bracket or quote is not closed");
        }

        return null;
    }

    private void ReportUnreadable(int line, string reason) =>
        _faults.Add(
            Math.Min(line, _lineCount) + _linesBefore,
            $"This cannot be read as YAML: {reason}.",
            "Put quotes around a value that contains a colon followed by a space, or any of # [ ] { }.");

    private YamlMap? ReadDocument()
    {
        _parser.Consume<StreamStart>();
        if (!_parser.TryConsume<DocumentStart>(out _))
        {
            _faults.Add(1 + _linesBefore, "There are no keys here.", "Write lines of the form key: value.");
            return null;
        }

        var root = ReadNode();
        _parser.Consume<DocumentEnd>();
        if (!_parser.Accept<StreamEnd>(out _))
        {
            _faults.Add(GetLine(_parser.Current!), "A second YAML document begins here.", "Remove the --- line.");
        }

        if (root is YamlMap map)
        {
            return map;
        }

        _faults.Add(root.Line, "There are no keys here.", "Write lines of the form key: value.");
        return null;
    }

    private YamlNode ReadNode()
    {
        if (_parser.TryConsume<Scalar>(out var scalar))
        {
            var isNull = scalar.IsPlainImplicit && scalar.Value is "~" or "null";
            var text = isNull ? "" : scalar.Value.Trim();
            return new YamlText(GetLine(scalar), text) { BlockLine = FindBlockLine(scalar) };
        }

        if (_parser.TryConsume<SequenceStart>(out var sequence))
        {
            return ReadList(GetLine(sequence));
        }

        if (_parser.TryConsume<MappingStart>(out var mapping))
        {
            return ReadMap(GetLine(mapping));
        }

        var alias = _parser.Consume<AnchorAlias>();
        _faults.Add(GetLine(alias), $"The alias *{alias.Value} refers to another value.", "Write the value itself.");
        return new YamlText(GetLine(alias), "");
    }

    private int? FindBlockLine(Scalar scalar)
    {
        if (scalar.Style != ScalarStyle.Literal)
        {
            return null;
        }

        var blankLines = scalar.Value.TakeWhile(char.IsWhiteSpace).Count(character => character == '\n');
        return GetLine(scalar) + 1 + blankLines;
    }

    private YamlList ReadList(int line)
    {
        var items = ImmutableArray.CreateBuilder<YamlNode>();
        while (!_parser.TryConsume<SequenceEnd>(out _))
        {
            items.Add(ReadNode());
        }

        return new YamlList(line, items.DrainToImmutable());
    }

    private YamlMap ReadMap(int line)
    {
        var entries = ImmutableArray.CreateBuilder<YamlEntry>();
        var keys = new HashSet<string>(StringComparer.Ordinal);
        while (!_parser.TryConsume<MappingEnd>(out _))
        {
            var key = ReadNode();
            var value = ReadNode();
            if (key is not YamlText { Value: var name })
            {
                _faults.Add(key.Line, "A key is a list or has nested keys.", "Write one word before the colon.");
            }
            else if (!keys.Add(name))
            {
                _faults.Add(key.Line, $"The key \"{name}\" appears twice.", "Keep one of the two.");
            }
            else
            {
                entries.Add(new YamlEntry(key.Line, name, value));
            }
        }

        return new YamlMap(line, entries.DrainToImmutable());
    }

    // The parser counts a NUL at the end as a line of its own.
    private int GetLine(ParsingEvent part) => Math.Min((int)part.Start.Line, _lineCount) + _linesBefore;
}

using System.Collections.Immutable;
using System.Text;

namespace Interview.Simulation.Histories.Formats;

/// <summary>Parses a sequence of EDN values, ignoring tags.</summary>
/// <param name="start">The zero-based starting position in the text.</param>
/// <param name="line">The number of its first line.</param>
internal sealed class EdnReader(string text, int start = 0, int line = 1)
{
    private const int MaxDepth = 50;

    private readonly TextCursor _cursor = new(text, start, line);

    /// <summary>The next value, or null at the end.</summary>
    /// <exception cref="FormatException">A bracket or a quotation mark is missing; the message says where.</exception>
    public EdnValue? ReadNext()
    {
        SkipBlanks();
        return _cursor.IsAtEnd ? null : Read(0);
    }

    private EdnValue Read(int depth)
    {
        var at = _cursor.Position;
        if (depth > MaxDepth)
        {
            throw _cursor.Fault($"at most {MaxDepth} levels of nested brackets");
        }

        return _cursor.Next switch
        {
            '{' => new EdnValue(EdnKind.Map, string.Empty, ReadItems('}', depth), at),
            '[' => new EdnValue(EdnKind.List, string.Empty, ReadItems(']', depth), at),
            '(' => new EdnValue(EdnKind.List, string.Empty, ReadItems(')', depth), at),
            '"' => new EdnValue(EdnKind.Text, ReadQuoted(), [], at),
            '#' => ReadTagged(depth),
            _ => new EdnValue(EdnKind.Word, ReadWord(), [], at),
        };
    }

    private string ReadWord()
    {
        var word = _cursor.TakeWhile(IsWordCharacter);
        if (word.Length == 0)
        {
            throw _cursor.Fault("a value");
        }

        return word;
    }

    /// <summary>A set, or a value after a tag such as <c>#jepsen.history.Op</c>.</summary>
    private EdnValue ReadTagged(int depth)
    {
        var at = _cursor.Position;
        _cursor.TryTake('#');
        if (_cursor.Next == '{')
        {
            return new EdnValue(EdnKind.List, string.Empty, ReadItems('}', depth), at);
        }

        _cursor.TakeWhile(IsWordCharacter);
        SkipBlanks();
        return Read(depth + 1);
    }

    private ImmutableArray<EdnValue> ReadItems(char end, int depth)
    {
        var items = ImmutableArray.CreateBuilder<EdnValue>();
        var openingBracket = _cursor.Next;
        _cursor.TryTake(openingBracket);
        SkipBlanks();
        while (!_cursor.TryTake(end))
        {
            if (_cursor.IsAtEnd)
            {
                throw _cursor.Fault($"the closing {end}");
            }

            items.Add(Read(depth + 1));
            SkipBlanks();
        }

        return items.ToImmutable();
    }

    private string ReadQuoted()
    {
        var quoted = new StringBuilder();
        _cursor.TryTake('"');
        while (!_cursor.TryTake('"'))
        {
            quoted.Append(_cursor.TakeWhile(character => character is not ('"' or '\\')));
            if (_cursor.IsAtEnd)
            {
                throw _cursor.Fault("the closing quotation mark");
            }

            if (_cursor.TryTake('\\'))
            {
                var escaped = _cursor.Next;
                quoted.Append(escaped switch { 'n' => '\n', 't' => '\t', 'r' => '\r', _ => escaped });
                _cursor.TryTake(escaped);
            }
        }

        return quoted.ToString();
    }

    /// <summary>Skips white space, commas, and semicolon comments.</summary>
    private void SkipBlanks()
    {
        while (IsBlank(_cursor.Next) || _cursor.Next == ';')
        {
            if (_cursor.Next == ';')
            {
                _cursor.TakeWhile(character => character != '\n');
            }

            _cursor.TakeWhile(IsBlank);
        }
    }

    private static bool IsBlank(char character) => char.IsWhiteSpace(character) || character == ',';

    private static bool IsWordCharacter(char character) =>
        !IsBlank(character) && character is not ('{' or '}' or '[' or ']' or '(' or ')' or '"' or ';');
}

using System.Text.RegularExpressions;
using Interview.Questions.Kinds.Numeric;

namespace Interview.Mocks.Calculator;

/// <summary>Evaluates arithmetic on quantities, such as <c>6M links / day * 500 bytes</c>.</summary>
/// <remarks>Each method returns null for text that it can't read, such as a formula that's half typed.</remarks>
/// <param name="names">The values that the formula can use, by name.</param>
/// <param name="allowsLabels">Whether words after a number may say what it counts.</param>
/// <param name="bytesFrom">The position from which the "B" in "5B" means bytes instead of billions.</param>
internal sealed class FormulaParser(
    string text, IReadOnlyDictionary<string, Measure> names, bool allowsLabels, int bytesFrom)
{
    /// <summary>The longest formula, in characters. It also limits the depth of the recursion.</summary>
    public const int MaxLength = 300;

    private const int MaxNameLength = 60;

    private int _position;

    /// <summary>Evaluates a formula whose words are separated by single spaces.</summary>
    public static Measure? Evaluate(string text, IReadOnlyDictionary<string, Measure> names, bool allowsLabels)
    {
        if (text.Length > MaxLength)
        {
            return null;
        }

        // "5B" is billions, unless that makes no sense, as in "6M * 500B".
        var asBillions = Read(bytesFrom: text.Length);
        var lastB = FormulaTokens.LastAttachedB.Match(text);
        if (!lastB.Success || IsPlausible(asBillions))
        {
            return asBillions;
        }

        var asBytes = Read(bytesFrom: 0);
        if (IsPlausible(asBytes))
        {
            return asBytes;
        }

        // "22B * 500B" has one of each.
        var asBoth = Read(bytesFrom: lastB.Index);
        return IsPlausible(asBoth) ? asBoth : asBillions;

        Measure? Read(int bytesFrom) => new FormulaParser(text, names, allowsLabels, bytesFrom).ReadAll();
    }

    /// <summary>No system does a trillion things a second, has a quadrillion of them, or stores half a byte.</summary>
    private static bool IsPlausible(Measure? result) => result switch
    {
        { BytePower: 1 } => result.Value >= 1,
        { BytePower: 0, SecondPower: < 0 } => result.Value < 1e12,
        { BytePower: 0 } => result.Value < 1e15,
        _ => false,
    };

    private Measure? ReadAll()
    {
        var result = ReadSum();
        return _position == text.Length ? result : null;
    }

    private Measure? ReadSum()
    {
        var sum = ReadProduct();
        while (sum is not null && Take(FormulaTokens.Sign) is { } sign)
        {
            if (ReadProduct() is not { } operand)
            {
                return null;
            }

            sum = sum.Add(sign == "+" ? operand : operand.Negate());
        }

        return sum;
    }

    private Measure? ReadProduct()
    {
        var product = ReadPower();
        while (product is not null)
        {
            var isDivision = Take(FormulaTokens.DividedBy) is not null;
            if (!isDivision && Take(FormulaTokens.Times) is null)
            {
                break;
            }

            if (ReadPower() is not { } operand)
            {
                return null;
            }

            product = isDivision ? product.Divide(operand) : product.Multiply(operand);
        }

        return product;
    }

    private Measure? ReadPower()
    {
        if (Take(FormulaTokens.Sign) is { } sign)
        {
            return sign == "+" ? ReadPower() : ReadPower()?.Negate();
        }

        var term = ReadTerm();
        if (term is null || Take(FormulaTokens.Power) is null)
        {
            return term;
        }

        return ReadPower() is { } exponent ? term.Raise(exponent) : null;
    }

    private Measure? ReadTerm()
    {
        if (Take(FormulaTokens.Open) is not null)
        {
            var inner = ReadSum();
            return Take(FormulaTokens.Close) is null ? null : inner;
        }

        if (Take(FormulaTokens.Number) is not { } digits)
        {
            return ReadName() ?? ReadWord(FormulaWords.FindUnit);
        }

        return WrittenNumber.Read(digits) is { Values: [var value, ..], Rest: "" }
            ? ReadSuffixes(new Measure((double)value))
            : null;
    }

    /// <summary>
    /// Reads all that belongs to a number, as in "6M new links a day". In "1 TB / 50 MB/s", the second slash binds
    /// first.
    /// </summary>
    private Measure ReadSuffixes(Measure number)
    {
        var attachedB = _position >= bytesFrom ? Measure.Byte : new Measure(1e9);
        var result = Take(FormulaTokens.AttachedB) is null ? number : number.Multiply(attachedB);
        while (ReadWord(FormulaWords.FindMultiplier) is { } multiplier)
        {
            result = result.Multiply(multiplier);
        }

        result = result.Multiply(ReadWord(FormulaWords.FindUnit) ?? Measure.One);
        SkipLabels();
        while (ReadDivisor() is { } divisor)
        {
            result = result.Divide(divisor);
            SkipLabels();
        }

        return result;
    }

    private void SkipLabels()
    {
        while (allowsLabels && !FormulaTokens.Per.IsMatch(text, _position))
        {
            var label = FormulaTokens.Label.Match(text, _position);
            if (!label.Success || !FormulaWords.IsLabel(label.Value.Trim()))
            {
                return;
            }

            _position += label.Length;
        }
    }

    /// <summary>Reads "/s", "per day", or "a link". "/s" is per second even where a line is named "s".</summary>
    private Measure? ReadDivisor()
    {
        var start = _position;
        if (Take(FormulaTokens.Per) is null)
        {
            return null;
        }

        // People divide by "servers", but say "per server", which is one of them.
        var mayBeLabel = allowsLabels && FindName(_position) is null;
        var divisor = ReadWord(FormulaWords.FindUnit)
            ?? ReadWord(word => mayBeLabel && !word.EndsWith('s') && FormulaWords.IsLabel(word) ? Measure.One : null);
        if (divisor is null)
        {
            _position = start;
        }

        return divisor;
    }

    /// <summary>Reads the next word if <paramref name="find"/> knows it.</summary>
    private Measure? ReadWord(Func<string, Measure?> find)
    {
        var word = FormulaTokens.Word.Match(text, _position);
        var meaning = word.Success ? find(word.Value.Trim()) : null;
        if (meaning is not null)
        {
            _position += word.Length;
        }

        return meaning;
    }

    private Measure? ReadName()
    {
        var start = text.AsSpan(_position).StartsWith(' ') ? _position + 1 : _position;
        if (FindName(start) is not { } name)
        {
            return null;
        }

        _position = start + name.Length;
        return names[name];
    }

    /// <summary>Finds the longest name that starts at a position: "peak reads" isn't "peak".</summary>
    private string? FindName(int start)
    {
        for (var end = Math.Min(text.Length, start + MaxNameLength); end > start; end--)
        {
            var endsWord = end == text.Length || !char.IsLetterOrDigit(text[end]);
            if (endsWord && names.ContainsKey(text[start..end]))
            {
                return text[start..end];
            }
        }

        return null;
    }

    private string? Take(Regex token)
    {
        var match = token.Match(text, _position);
        _position += match.Length;
        return match.Success ? match.Value.Trim() : null;
    }
}

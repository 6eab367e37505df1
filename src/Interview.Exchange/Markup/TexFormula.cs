using System.Collections.Frozen;
using System.Text;
using Interview.Questions;

namespace Interview.Exchange.Markup;

/// <summary>Writes a formula of TeX as text: fractions, roots, powers, indexes, and the usual signs.</summary>
internal sealed class TexFormula
{
    // Each character can add a level of recursion.
    private const int MaxLength = 400;

    private static readonly FrozenDictionary<string, string> Signs = (
        "times=× cdot=· div=÷ pm=± le=≤ leq=≤ ge=≥ geq=≥ ne=≠ neq=≠ lt=< gt=> approx=≈ equiv=≡ sim=∼ infty=∞ to=→ "
        + "rightarrow=→ leftarrow=← Rightarrow=⇒ Leftrightarrow=⇔ in=∈ notin=∉ subset=⊂ subseteq=⊆ cup=∪ cap=∩ "
        + "emptyset=∅ forall=∀ exists=∃ neg=¬ land=∧ wedge=∧ lor=∨ vee=∨ sum=∑ prod=∏ int=∫ lfloor=⌊ rfloor=⌋ "
        + "lceil=⌈ rceil=⌉ ldots=… dots=… cdots=… mid=| alpha=α beta=β gamma=γ delta=δ epsilon=ε varepsilon=ε "
        + "theta=θ lambda=λ mu=μ pi=π rho=ρ sigma=σ tau=τ phi=φ omega=ω Delta=Δ Theta=Θ Sigma=Σ Omega=Ω "
        + "%=% {={ }=} _=_ &=& #=# $=$ left= right= displaystyle= !=")
        .Split(' ')
        .Select(pair => pair.Split('='))
        .ToFrozenDictionary(pair => pair[0], pair => pair[1], StringComparer.Ordinal);

    private readonly string _tex;
    private int _position;
    private bool _isUnknown;

    private TexFormula(string tex)
    {
        _tex = tex;
    }

    private char Next => _position < _tex.Length ? _tex[_position] : '\0';

    // Whether what follows would run into the last part of a fraction, a root, or a power.
    private bool IsFollowed => char.IsLetterOrDigit(Next) || Next is '(' or '^';

    /// <summary>Converts a formula to text, or returns null if it has unsupported syntax or a cloze gap.</summary>
    public static string? Read(string tex)
    {
        if (tex.Length > MaxLength || tex.Contains("{{", StringComparison.Ordinal))
        {
            return null;
        }

        var formula = new TexFormula(tex);
        var text = formula.ReadSequence();
        return formula._isUnknown || formula._position < tex.Length ? null : text;
    }

    private string ReadSequence()
    {
        var text = new StringBuilder();
        while (Next is not ('\0' or '}'))
        {
            text.Append(ReadPart(text.Length > 0 ? text[^1] : ' '));
        }

        return text.ToString().Trim();
    }

    private string ReadPart(char before) => _tex[_position++] switch
    {
        '{' => ReadGroup(),
        '^' => SeparateFromNext(ScriptText.Raised(ReadArgument())),
        '_' => SeparateFromNext(ScriptText.Lowered(ReadArgument())),
        '\\' => ReadCommand(before),
        '~' => " ",
        '&' or '$' => MarkUnknown(),
        var letter => letter.ToString(),
    };

    private string ReadGroup()
    {
        var text = ReadSequence();
        _isUnknown |= Next != '}';
        _position++;
        return text;
    }

    private string ReadArgument()
    {
        while (Next == ' ')
        {
            _position++;
        }

        if (Next is '\0' or '}')
        {
            return MarkUnknown();
        }

        return ReadPart(' ');
    }

    private string ReadCommand(char before)
    {
        var name = ReadName();
        if (name is "log" or "ln" or "exp" or "min" or "max" or "sin" or "cos" or "tan" or "lim")
        {
            return char.IsLetterOrDigit(before) ? $" {name}" : name;
        }

        return name switch
        {
            "frac" or "dfrac" or "tfrac" => ReadFraction(before),
            "sqrt" when Next != '[' => SeparateFromNext($"√{Parenthesize(ReadArgument())}"),
            "text" or "textrm" or "mathrm" or "mathit" or "mathbf" or "mathcal" or "operatorname" => ReadWords(),
            "," or ";" or ":" or " " or "quad" or "qquad" => " ",
            "bmod" or "mod" => " mod ",
            _ => Signs.GetValueOrDefault(name) ?? MarkUnknown(),
        };
    }

    // Leading and trailing spaces are significant.
    private string ReadWords()
    {
        var start = _position;
        var words = ReadArgument();
        var written = _tex[start..Math.Min(_position, _tex.Length)];
        if (written.StartsWith("{ ", StringComparison.Ordinal))
        {
            words = " " + words;
        }

        if (written.EndsWith(" }", StringComparison.Ordinal))
        {
            words += " ";
        }

        return words;
    }

    private string ReadName()
    {
        var start = _position;
        while (char.IsAsciiLetter(Next))
        {
            _position++;
        }

        if (_position == start && Next != '\0')
        {
            _position++;
        }

        return _tex[start.._position];
    }

    private string ReadFraction(char before)
    {
        var numerator = Parenthesize(ReadArgument());
        var denominator = Parenthesize(ReadArgument());
        var text = $"{numerator}/{denominator}";
        var touchesPrevious = char.IsLetterOrDigit(before) || before is '/' or ')';
        var touchesNext = IsFollowed || Next == '\\';
        return touchesPrevious || touchesNext ? $"({text})" : text;
    }

    private string SeparateFromNext(string text) => char.IsLetterOrDigit(Next) ? $"{text} " : text;

    private static string Parenthesize(string text) => text.Length == 1 || text.All(char.IsDigit) ? text : $"({text})";

    private string MarkUnknown()
    {
        _isUnknown = true;
        return "";
    }
}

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
    private int _place;
    private bool _isUnknown;

    private TexFormula(string tex)
    {
        _tex = tex;
    }

    private char Next => _place < _tex.Length ? _tex[_place] : '\0';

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
        var text = formula.Sequence();
        return formula._isUnknown || formula._place < tex.Length ? null : text;
    }

    private string Sequence()
    {
        var text = new StringBuilder();
        while (Next is not ('\0' or '}'))
        {
            text.Append(Part(text.Length > 0 ? text[^1] : ' '));
        }

        return text.ToString().Trim();
    }

    private string Part(char before) => _tex[_place++] switch
    {
        '{' => Group(),
        '^' => Apart(ScriptText.Raised(Argument())),
        '_' => Apart(ScriptText.Lowered(Argument())),
        '\\' => Command(before),
        '~' => " ",
        '&' or '$' => Unknown(),
        var letter => letter.ToString(),
    };

    private string Group()
    {
        var text = Sequence();
        _isUnknown |= Next != '}';
        _place++;
        return text;
    }

    private string Argument()
    {
        while (Next == ' ')
        {
            _place++;
        }

        return Next is '\0' or '}' ? Unknown() : Part(' ');
    }

    private string Command(char before) => Name() switch
    {
        "frac" or "dfrac" or "tfrac" => Fraction(before),
        "sqrt" when Next != '[' => Apart($"√{Grouped(Argument())}"),
        "text" or "textrm" or "mathrm" or "mathit" or "mathbf" or "mathcal" or "operatorname" => Words(),
        "," or ";" or ":" or " " or "quad" or "qquad" => " ",
        "bmod" or "mod" => " mod ",
        ("log" or "ln" or "exp" or "min" or "max" or "sin" or "cos" or "tan" or "lim") and var name =>
            char.IsLetterOrDigit(before) ? $" {name}" : name,
        var name => Signs.GetValueOrDefault(name) ?? Unknown(),
    };

    // Leading and trailing spaces are significant.
    private string Words()
    {
        var (start, words) = (_place, Argument());
        var written = _tex[start..Math.Min(_place, _tex.Length)];
        return (written.StartsWith("{ ", StringComparison.Ordinal) ? " " : "") + words
            + (written.EndsWith(" }", StringComparison.Ordinal) ? " " : "");
    }

    private string Name()
    {
        var start = _place;
        while (char.IsAsciiLetter(Next))
        {
            _place++;
        }

        _place += _place == start && Next != '\0' ? 1 : 0;
        return _tex[start.._place];
    }

    private string Fraction(char before)
    {
        var text = $"{Grouped(Argument())}/{Grouped(Argument())}";
        return IsFollowed || Next == '\\' || char.IsLetterOrDigit(before) || before is '/' or ')' ? $"({text})" : text;
    }

    private string Apart(string text) => char.IsLetterOrDigit(Next) ? $"{text} " : text;

    private static string Grouped(string text) => text.Length == 1 || text.All(char.IsDigit) ? text : $"({text})";

    private string Unknown()
    {
        _isUnknown = true;
        return "";
    }
}

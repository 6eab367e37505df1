using System.Text;
using System.Text.RegularExpressions;

namespace Interview.Judge.Tests.CPython;

/// <summary>Generates random terminating programs that log their values and exception types.</summary>
/// <remarks>
/// In a rule, $i, $f, $b, $s, $l, $d, and $x stand for an int, a float, a bool, a string, a list, a dict, and anything;
/// $k is a small int, and $B a block. The first two rules of a kind need nothing further.
/// </remarks>
internal sealed partial class ProgramGenerator(Random random)
{
    private static readonly Dictionary<char, string[]> Rules = new()
    {
        ['k'] = ["0", "1", "2", "3", "-1", "-2", "5", "-7"],
        ['i'] =
        [
            "i", "$k", "j", "268435455", "10**20", "($i + $i)", "($i - $i)", "($i * $k)", "($i // $i)", "($i % $i)",
            "$k ** 3", "-$i", "~$i", "($i << 3)", "($i >> 2)", "($i & $i)", "($i | $i)", "($i ^ $i)", "abs($i)",
            "len($l)", "len($s)", "$l[$k]", "$d[$s]", "$d.get($s, $i)", "min($i, $i)", "max($l)", "sum($l)",
            "int($f)", "round($f)", "round($i, -1)", "($i if $b else $i)", "($i or $i)", "($i and $i)", "l.pop()",
            "$l.index($k)", "$s.find($s)", "$s.count($s)", "($b + $b)", "twice(lambda n: n - $k, $i)",
            "scale($i, by=$k)", "scale(*$l[:2])", "bump()", "int($s)", "divmod($i, $i)[1]",
            "sum(n * n for n in $l if n != $k)", "min($l, key=abs, default=$k)",
        ],
        ['f'] =
        [
            "f", "2.5", "0.1", "-0.0", "1e16", "1.5e-7", "($f + $f)", "($f * $i)", "($f - $i)", "($k / $k)",
            "($f / $f)", "($f // 0.5)", "($f % $k)", "float($i)", "round($f, $k)", "abs($f)", "-$f", "max($f, $f)",
            "2 ** $k",
        ],
        ['b'] =
        [
            "True", "False", "$i < $i", "$i <= $f", "$k < $i <= $i", "$x == $x", "$x != $x", "$s < $s", "$l >= $l",
            "$i in $l", "$s not in $s", "$s in $d", "(not $x)", "($b and $b)", "($b or $b)", "bool($x)", "$x is None",
            "any(n > $k for n in $l)", "all($l)", "$s.startswith($s)", "$s.isdigit()", "isinstance($x, (int, str))",
            "set($l) <= set($l)", "$i in range($k, $k)", "($i, $s) < ($i, $s)",
        ],
        ['s'] =
        [
            "s", "'a'", "''", "'b a'", "' 12 '", "\"it's\\n\"", "($s + $s)", "$s * $k", "$s[$k]", "$s[$k:]",
            "$s[::-1]", "str($x)", "repr($x)", "$s.upper()", "$s.strip()", "$s.replace($s, $s)",
            "'-'.join(map(str, $l))", "$s.title()", "f'{i:>5}|{f:.2f}|{s!r:^9}|{j:+04d}|{l}|{i=}'",
            "'%s %5.1f %03d' % ($x, $f, $k)", "'{} {n:,}'.format($x, n=$i)", "$s.partition($s)[2]", "$s.zfill(4)",
            "format($f, '8.3f')", "$s.center(6, '*')", "type($x).__name__",
        ],
        ['l'] =
        [
            "l[:]", "[1, 2, 3]", "[]", "[$i, $i]", "($l + $l)", "([$k] * $k)", "$l[$k:$k]", "$l[$k:$k:$k]",
            "sorted($l)", "sorted($l, key=lambda n: n % 3, reverse=$b)", "list(range($k, $k))",
            "list(range($k, $k, $k))", "[*$l, $i]", "[n + $k for n in $l if n % 2]",
            "[a * b for a in $l[:2] for b in (1, -1)]", "list(reversed($l))", "[a - b for a, b in zip($l, $l)]",
            "[at for at, n in enumerate($l, $k)]", "list($d.values())", "sorted(set($l) ^ set($l))",
            "sorted({*$l, 1} - {$k})", "list(steps($k))", "[len(w) for w in $s.split()]",
        ],
        ['d'] =
        [
            "dict(d)", "{'a': 1, '': 2}", "{$s: $i, $s: $i}", "{**$d, $s: $i}", "($d | $d)",
            "{str(n): n for n in $l}", "dict(zip($s, $l))", "dict.fromkeys($s, $k)",
            "{k: v for k, v in $d.items() if v > $k}",
        ],
        ['x'] = ["None", "$i", "$f", "$b", "$s", "$l", "$d", "($x, $x)", "($x,)", "[$x]", "$s.split($s)", "($x + $x)"],
        ['B'] =
        [
            "log($x)", "log($x, $x)", "i = $i % 10**30", "j += $k", "f = $f", "s = $s[:20]", "l = $l[:9]",
            "l += $l[:2]", "l.append($k)", "l.insert($k, $k)", "l[$k] = $k", "l[$k:$k] = $l[:2]", "del l[$k]",
            "l.sort()", "l.remove($k)", "d[$s[:3]] = $k", "d[$s] -= 1", "del d[$s]",
            "log(d.pop($s, None), d.setdefault($s[:3], $k))", "i, j = j, i", "j, *l = $l", "log(w := $i, w)",
            "if $b:\n$B\nelif $x:\n$B\nelse:\n$B", "if $b: raise KeyError($s)",
            "for j in $l[:3]:\n$B\n    if $b: break\n$B\nelse:\n$B",
            "for _ in range(2):\n    try:\n        if $b: continue\n        log($i)\n    finally:\n        log(0)",
            "try:\n$B\nexcept (KeyError, IndexError):\n$B\nelse:\n$B\nfinally:\n$B", "with Noted($b) as w:\n$B",
            "while bump() % 3:\n    log($i)", "if $b: return $x",
        ],
    };

    [GeneratedRegex(@"\$.", RegexOptions.None, 10_000)]
    private static partial Regex Hole { get; }

    public string Program()
    {
        var program = new StringBuilder("""
            i, j, f, s, l, d, calls = 7, -3, 1.25, "abc", [3, 1, 2], {"a": 1}, 0
            def twice(function, n): return function(function(n))
            def scale(n, by=2): return n * by
            def steps(n):
                yield from range(n)
                yield -1
            def bump():
                global calls
                calls += 1
                return calls
            class Noted:
                def __init__(self, swallows): self.swallows = swallows
                def __enter__(self): log("enter")
                def __exit__(self, kind, error, traceback):
                    log(kind and kind.__name__)
                    return self.swallows

            """);
        for (var part = 0; part < 14; part++)
        {
            program.Append($"def part():\n    global i, j, f, s, l, d\n{Expand('B', 5)}\n{Expand('B', 4)}\n");
            program.Append("try: log(part())\nexcept Exception as error: log(type(error).__name__)\n");
        }

        return program.Append("log(i, j, f, s, l, d, calls)\n").ToString();
    }

    private string Expand(char kind, int depth)
    {
        var rules = Rules[kind];
        var rule = rules[random.Next(depth > 0 || kind == 'k' ? rules.Length : 2)];
        var text = Hole.Replace(rule, hole => Expand(hole.Value[1], depth - random.Next(1, 3)));
        if (kind == 'B')
        {
            return "    " + text.Replace("\n", "\n    ", StringComparison.Ordinal);
        }

        if (kind is 'k' or 'x' || rule.Length < 2)
        {
            return text;
        }

        return $"({text})";
    }
}

using System.Collections.Frozen;
using System.Globalization;
using Interview.Judge.Reading;

namespace Interview.Judge.Mutation;

/// <summary>Makes mutants of Python: other operators and constants, fixed conditions, and missing statements.</summary>
public static class MutantGenerator
{
    /// <summary>Each entry is <c>token:replacement</c>. An empty replacement deletes the token.</summary>
    private static readonly FrozenDictionary<string, string> Replacements = """
        <:<= <=:< >:>= >=:> ==:!= !=:== +:- -:+ *:+ /:* //:* +=:-= -=:+= and:or or:and not: True:False False:True
        while:if break:continue continue:break min:max max:min any:all all:any notify_all:notify popleft:pop
        Exception:ValueError
        """.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
        .Select(pair => pair.Split(':'))
        .ToFrozenDictionary(pair => pair[0], pair => pair[1], StringComparer.Ordinal);

    /// <summary>Lists the mutants in source order. Some may not be valid Python.</summary>
    public static IEnumerable<Mutant> Generate(string code) => SplitStatements(code)
        .Where(statement => statement[0].Text is not ("import" or "from" or "def" or "class" or "@" or "pass"))
        .SelectMany(ListEdits)
        .Select(edit => Apply(code, edit))
        .Where(mutant => mutant.Before != mutant.After)
        .DistinctBy(mutant => mutant.Code, StringComparer.Ordinal);

    private static IEnumerable<List<Token>> SplitStatements(string code)
    {
        var statement = new List<Token>();
        foreach (var token in new Lexer(code, new Extent(0, code.Length, 1)).ReadLines())
        {
            if (token.Kind == TokenKind.Newline && statement.Count > 0)
            {
                yield return statement;
                statement = [];
            }
            else if (token.Kind is TokenKind.Name or TokenKind.Number or TokenKind.String or TokenKind.Symbol)
            {
                statement.Add(token);
            }
        }
    }

    private static IEnumerable<Edit> ListEdits(List<Token> statement) =>
        statement.Select(ChangeToken).OfType<Edit>().Concat(ChangeStatement(statement));

    private static Edit? ChangeToken(Token token) => token.Kind switch
    {
        TokenKind.Number when long.TryParse(token.Text, CultureInfo.InvariantCulture, out var number) =>
            new(token.At, FormattableString.Invariant($"{number + 1}")),
        TokenKind.Name or TokenKind.Symbol when Replacements.TryGetValue(token.Text, out var text) =>
            new(token.At, text),
        _ => null,
    };

    private static Edit[] ChangeStatement(List<Token> statement)
    {
        var whole = statement[0].At with { End = statement[^1].At.End };
        return statement switch
        {
            [{ Text: "if" or "elif" } keyword, .., { Text: ":" }] =>
                [new(whole, $"{keyword.Text} True:"), new(whole, $"{keyword.Text} False:")],
            [{ Text: "with" }, .., { Text: ":" }] => [new(whole, "if True:")],

            // Other block headers and docstrings stay as they are.
            [.., { Text: ":" }] or [{ Kind: TokenKind.String }] => [],
            _ => [new(whole, "pass")],
        };
    }

    private static Mutant Apply(string code, Edit edit)
    {
        var rest = code[edit.Extent.End..];
        if (edit.Text.Length == 0)
        {
            rest = rest.TrimStart(' ');
        }

        var changed = code[..edit.Extent.Start] + edit.Text + rest;
        var line = edit.Extent.Line;
        return new Mutant(line, code.Split('\n')[line - 1].Trim(), changed.Split('\n')[line - 1].Trim(), changed);
    }

    private sealed record Edit(Extent Extent, string Text);
}

using System.Globalization;
using Interview.Simulation.Formulas;
using NCalc;

namespace Interview.Questions.Families;

/// <summary>Evaluates an author's formula, such as <c>floor(n / 2) + 1</c>.</summary>
internal static class Formula
{
    private const ExpressionOptions Options =
        ExpressionOptions.DecimalAsDefault | ExpressionOptions.IgnoreCaseAtBuiltInFunctions;

    private const int MaxLength = 200;

    /// <summary>The limit up to which a <see cref="double"/> represents every integer exactly.</summary>
    private const double MaxExact = 1L << 53;

    /// <summary>A floating-point result beyond this magnitude doesn't count as a number.</summary>
    private const double MaxDoubleResult = 1e15;

    /// <summary>The time limit. Parsing takes microseconds, but a deeply nested typo can stall it.</summary>
    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(5);

    /// <summary>Returns a formula's syntax error, or null if it parses.</summary>
    public static string? Problem(string formula)
    {
        if (formula.Length > MaxLength)
        {
            return $"it has more than {MaxLength} characters";
        }

        using var timeout = new CancellationTokenSource(TimeLimit);
        var expression = CreateExpression(formula);
        if (expression.HasErrors(timeout.Token) && expression.Error is { } error)
        {
            return DescribeError(error);
        }

        return null;
    }

    /// <summary>Evaluates a formula, and returns its value as text or an error.</summary>
    /// <param name="value">The value of a name, a <see cref="decimal"/> or a text; null if it is unknown.</param>
    public static FormulaResult Compute(string formula, Func<string, object?> value)
    {
        if (formula.Length > MaxLength)
        {
            return new FormulaResult(null, $"it has more than {MaxLength} characters");
        }

        var expression = CreateExpression(formula);
        expression.EvaluateParameter += (name, arguments) =>
        {
            if (value(name) is { } known)
            {
                arguments.Result = known;
            }
        };
        using var timeout = new CancellationTokenSource(TimeLimit);
        try
        {
            var text = Text(expression.Evaluate(timeout.Token));
            if (text is null)
            {
                return new FormulaResult(null, "its value isn't a number");
            }

            return new FormulaResult(text, null);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            // Report any library error to the author with the file and line.
            return new FormulaResult(null, DescribeError(e));
        }
    }

    /// <summary>The formula, with powers in floating point: exact ones can have millions of digits.</summary>
    private static Expression CreateExpression(string formula)
    {
        var expression = new Expression(formula, Options, cultureInfo: CultureInfo.InvariantCulture);
        expression.EvaluateBinary += arguments =>
        {
            if (arguments.BinaryExpression.Type == BinaryExpressionType.Exponentiation)
            {
                arguments.Result = Power(arguments.LeftValue(), arguments.RightValue());
            }
        };
        expression.EvaluateFunction += (name, arguments) =>
        {
            if (name.Equals("pow", StringComparison.OrdinalIgnoreCase) && arguments.Parameters.Count == 2)
            {
                arguments.Result = Power(arguments.Parameters.Evaluate(0), arguments.Parameters.Evaluate(1));
            }
        };
        return expression;
    }

    private static decimal Power(object? value, object? exponent)
    {
        var power = Math.Pow(
            Convert.ToDouble(value, CultureInfo.InvariantCulture),
            Convert.ToDouble(exponent, CultureInfo.InvariantCulture));

        // Converting a double to decimal keeps 15 digits. Converting an integer keeps them all.
        var isExactInteger = Math.Abs(power) <= MaxExact && double.IsInteger(power);
        return isExactInteger ? (long)power : power.ToRoundedDecimal();
    }

    private static string DescribeError(Exception e) =>
        e is OperationCanceledException
            ? "it takes too long to parse"
            : (e.InnerException ?? e).Message.TrimEnd('.');

    private static string? Text(object? value) => value switch
    {
        bool isTrue => isTrue ? "true" : "false",
        string text => text,
        double number when !double.IsFinite(number) || Math.Abs(number) > MaxDoubleResult => null,
        double number => Text(number.ToRoundedDecimal()),
        IConvertible number => Math.Round(number.ToDecimal(CultureInfo.InvariantCulture), 10)
            .ToString("0.##########", CultureInfo.InvariantCulture),
        _ => null,
    };
}

/// <summary>The result of evaluating a formula.</summary>
/// <param name="Text">Its value, or null if it has none.</param>
/// <param name="Problem">The error, as a clause to embed in a sentence.</param>
internal readonly record struct FormulaResult(string? Text, string? Problem);

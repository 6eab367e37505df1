using System.Collections.Immutable;
using System.Globalization;

namespace Interview.Simulation.Scenarios;

/// <summary>Parses names and values from a URL or question file into settings, and reports corrections.</summary>
/// <param name="words">The display names for notices, or null for the raw names that question authors use.</param>
internal sealed class SettingsReader(IScenario scenario, SettingWords? words)
{
    private const int MaxQuotedLength = 40;

    private readonly Dictionary<string, string> _given = [with(StringComparer.Ordinal)];
    private readonly Dictionary<string, int> _wholeNumbers = [with(StringComparer.Ordinal)];
    private readonly ImmutableArray<string>.Builder _notices = ImmutableArray.CreateBuilder<string>();

    public SettingsReading Read(IEnumerable<KeyValuePair<string, string>> given)
    {
        foreach (var (name, value) in given)
        {
            Take(name, value);
        }

        var values = ImmutableArray.CreateBuilder<string>(scenario.Parameters.Length);
        foreach (var parameter in scenario.Parameters)
        {
            var text = _given.TryGetValue(parameter.Name, out var found) ? found.Trim() : null;
            values.Add(parameter switch
            {
                WholeNumber whole => ReadWhole(whole, text),
                DecimalNumber number => ReadDecimal(number, text),
                Switch option => ReadOption(option, [Switch.Of(option.Default), Switch.Of(!option.Default)], text),
                OneOf { IsValidCustomValue: { } isValid } when text is not null && isValid(text) => text,
                OneOf option => ReadOption(option, option.Values, text),
            });
        }

        return new SettingsReading(new Settings(scenario, values.MoveToImmutable()), _notices.ToImmutable());
    }

    private void Take(string name, string value)
    {
        if (!scenario.Parameters.Any(parameter => string.Equals(parameter.Name, name, StringComparison.Ordinal)))
        {
            _notices.Add($"There is no setting named {Quote(name)}, so it was skipped.");
        }
        else if (!_given.TryAdd(name, value))
        {
            _notices.Add($"{GetDisplayName(name)} was given more than once; only {DescribeFirstValue(name)} counts.");
        }
    }

    private string ReadWhole(WholeNumber parameter, string? text)
    {
        // An earlier parameter, named by AtMost, limits this one if its value is below this one's own maximum.
        var limitedBy = parameter.AtMost is { } other && _wholeNumbers[other] < parameter.Max ? other : null;
        var largest = limitedBy is null ? parameter.Max : _wholeNumbers[limitedBy];
        var fallback = Math.Min(parameter.Default, largest);
        var value = text is null ? fallback : ParseAndClamp(parameter, largest, limitedBy, fallback, text);
        _wholeNumbers.Add(parameter.Name, value);
        return value.ToString(CultureInfo.InvariantCulture);
    }

    private int ParseAndClamp(WholeNumber parameter, int largest, string? limitedBy, int fallback, string text)
    {
        var name = GetDisplayName(parameter.Name);
        if (ParseWhole(text) is not { } number)
        {
            _notices.Add($"{name} was {Quote(text)}, which is not a whole number, so {fallback} is used.");
            return fallback;
        }

        var value = (int)Math.Clamp(number, parameter.Min, largest);
        var boundText = limitedBy is null ? string.Empty : $"with {GetDisplayName(limitedBy)} = {largest} ";
        if (value != number && words is not null)
        {
            _notices.Add($"{name} was {Truncate(text)}; {boundText}{DescribeRange(parameter.Min, largest, value)}");
        }
        else if (value < number)
        {
            _notices.Add($"{name} was {Truncate(text)}; {boundText}it can be at most {largest}, so {value} is used.");
        }
        else if (value > number)
        {
            _notices.Add($"{name} was {Truncate(text)}; it must be at least {parameter.Min}, so {value} is used.");
        }

        return value;
    }

    private string ReadDecimal(DecimalNumber parameter, string? text)
    {
        var name = GetDisplayName(parameter.Name);
        var value = parameter.Default;
        const NumberStyles Styles = NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint;
        if (text is not null && !decimal.TryParse(text, Styles, CultureInfo.InvariantCulture, out value))
        {
            value = parameter.Default;
            _notices.Add($"{name} was {Quote(text)}, which is not a number, so {FormatNumber(value)} is used.");
        }

        var clamped = Math.Clamp(value, parameter.Min, parameter.Max);
        if (clamped != value && words is not null)
        {
            _notices.Add($"{name} was {Truncate(text!)}; {DescribeRange(parameter.Min, parameter.Max, clamped)}");
        }
        else if (clamped != value)
        {
            var bound = clamped < value ? "at most" : "at least";
            _notices.Add($"{name} was {Truncate(text!)}; it must be {bound} {FormatNumber(clamped)}, so that is used.");
        }

        return FormatNumber(clamped);
    }

    private static string DescribeRange(decimal min, decimal max, decimal used) => string.Create(
        CultureInfo.InvariantCulture,
        $"it must be from {min:#,0.######} to {max:#,0.######}, so {used:#,0.######} is used.");

    /// <summary>Formats a number without trailing zeros, so that equal values have the same text.</summary>
    private static string FormatNumber(decimal number) =>
        number.ToString("0.############", CultureInfo.InvariantCulture);

    /// <summary>Returns the text if it's one of the values, or else the first value, which is the default.</summary>
    private string ReadOption(Parameter parameter, ImmutableArray<string> values, string? text)
    {
        if (text is null)
        {
            return values[0];
        }

        if (values.Contains(text, StringComparer.Ordinal))
        {
            return text;
        }

        var labels = values.Select(value => words is null ? value : $"“{words.ValueOf(parameter, value)}”").ToArray();
        var allowed = $"{string.Join(", ", labels[..^1])} or {labels[^1]}";
        _notices.Add(
            $"{GetDisplayName(parameter.Name)} was {Quote(text)}; it can be {allowed}, so {labels[0]} is used.");
        return values[0];
    }

    private string GetDisplayName(string name) => words is null ? name : $"“{words.GetName(Find(name))}”";

    private string DescribeFirstValue(string name) => words is null ? Quote(_given[name]) : "the first value";

    private Parameter Find(string name) =>
        scenario.Parameters.First(parameter => string.Equals(parameter.Name, name, StringComparison.Ordinal));

    /// <summary>Parses an integer, saturating on overflow, or returns null if the text isn't an integer.</summary>
    private static long? ParseWhole(string text)
    {
        var digits = text.StartsWith('-') ? text.AsSpan(1) : text;
        if (digits.IsEmpty || digits.ContainsAnyExceptInRange('0', '9'))
        {
            return null;
        }

        if (long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number))
        {
            return number;
        }

        return text.StartsWith('-') ? long.MinValue : long.MaxValue;
    }

    private static string Quote(string text) => $"\"{Truncate(text)}\"";

    private static string Truncate(string text) =>
        text.Length <= MaxQuotedLength ? text : $"{text.AsSpan(0, MaxQuotedLength)}…";
}

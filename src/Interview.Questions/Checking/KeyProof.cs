using System.Collections.Immutable;
using System.Globalization;
using System.Runtime.CompilerServices;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.Predict;
using Interview.Questions.Kinds.TrueFalse;
using Interview.Questions.Runs;

namespace Interview.Questions.Checking;

/// <summary>Compares a question's answer key with the results of its run.</summary>
public sealed class KeyProof
{
    private static readonly ConditionalWeakTable<QuestionRun, Findings> Cache = [];

    private readonly Question _question;
    private readonly QuestionRun _run;

    private KeyProof(Question question, QuestionRun run)
    {
        _question = question;
        _run = run;
    }

    /// <summary>Whether a model, the history checker, or the engine decides the whole key, and agrees.</summary>
    internal static bool IsProved(Question question) => AgreesWithRun(question) && !question.Run!.HasScript;

    /// <summary>Whether the whole key is tied to the run, and agrees with it. The run may be only a script.</summary>
    public static bool AgreesWithRun(Question question) =>
        GetFindings(question) is { Claims.IsEmpty: false, HasUnconfirmedNumber: false }
        && !IsRefuted(question)
        && question.Run!.Options.All(option => !option.Cases.IsEmpty);

    /// <summary>Whether the run is invalid, or contradicts the key.</summary>
    public static bool IsRefuted(Question question) => GetFindings(question).Claims.Any(claim => !claim.Holds);

    /// <summary>Returns a claim for each part of the key that's tied to the run. An invalid run is refuted.</summary>
    public static ImmutableArray<ProvedClaim> Prove(Question question) => Compare(question).Claims;

    private static Findings Compare(Question question)
    {
        var run = question.Run;
        if (run is null)
        {
            return new Findings([]);
        }

        var proof = new KeyProof(question, run);
        try
        {
            // Formatting the headline throws if the run is invalid.
            _ = run.Original.Verdict.Evidence.FormatHeadline();
            return proof.AddNumbers([.. proof.ListClaims()]);
        }
        catch (FormatException invalid)
        {
            var claim = proof.CreateClaim(run.Original, "the run", "valid", $"invalid ({invalid.Message})");
            var line = (invalid as InvalidRunException)?.Line ?? claim.Line;
            return new Findings([claim with { Problem = $"The run isn't valid: {invalid.Message}", Line = line }]);
        }
    }

    private static Findings GetFindings(Question question) =>
        question.Run is { } run ? Cache.GetValue(run, _ => Compare(question)) : new Findings([]);

    private static string Describe(bool isCorrect) => isCorrect ? "correct" : "wrong";

    private static ProvedClaim AddTranscript(ProvedClaim claim, RunResult evidence)
    {
        if (claim.Holds)
        {
            return claim;
        }

        return claim with { Transcript = string.Join('\n', RunTranscript.Format(evidence)) };
    }

    /// <summary>
    /// Adds a refuted claim for each number that the key states but the run lacks. A file with a list of
    /// options gets no such claim and only stops counting as proved.
    /// </summary>
    private Findings AddNumbers(ImmutableArray<ProvedClaim> claims)
    {
        if (claims.IsEmpty || claims.Any(claim => !claim.Holds))
        {
            return new Findings(claims);
        }

        var refuted = KeyNumbers.ListUnconfirmed(_question, _run).Select(RefuteNumber).ToList();
        var isOlderFormat = !_run.Options.IsEmpty && !_run.HasOptionBlocks;
        if (!isOlderFormat)
        {
            claims = claims.AddRange(refuted);
        }

        return new Findings(claims, HasUnconfirmedNumber: refuted.Count > 0);
    }

    private ProvedClaim RefuteNumber((OptionRun Run, string Number) stated)
    {
        var evidence = stated.Run.Verdict.Evidence;
        var problem = $"The key says \"{stated.Number}\", but the run has no such number.";
        if (evidence.FormatHeadline() is { } headline)
        {
            problem += $" Its headline is \"{headline}\"";
        }

        var claim = CreateClaim(stated.Run, "the key's number", stated.Number, "not in the run");
        return AddTranscript(claim with { Problem = problem }, evidence);
    }

    private IEnumerable<ProvedClaim> ListClaims()
    {
        if (_question is ChoiceQuestion choice && !_run.Options.IsEmpty)
        {
            return ProveOptions([.. choice.Options.Select(option => option.IsRight)]);
        }

        if (_question is PredictQuestion { Choices.IsEmpty: false } predict && !_run.Options.IsEmpty)
        {
            return ProveOptions([.. predict.Choices.Select(predict.Drill.IsRight)]);
        }

        if (_question is NumericQuestion numeric)
        {
            if (_run.Answer is { } formula)
            {
                return [ProveNumber(numeric, formula)];
            }

            if (numeric.AnswerSetting is not null && _run.Goal is not null && _run.BetterStep is { } step)
            {
                return [ProveSetting(numeric, offset: 0), ProveSetting(numeric, step)];
            }
        }

        var hasCondition = _run.Original.Always is not null || _run.Original.Sometimes is not null;
        if (_question is TrueFalseQuestion statement && hasCondition)
        {
            return [Prove(_run.Original, "the statement", statement.Answer)];
        }

        var hasNumericKey = _run.Answer is not null || _run.Goal is not null || _run.BetterStep is not null;
        if (!_run.Options.IsEmpty || hasNumericKey || hasCondition)
        {
            throw new FormatException("Its keys don't fit this kind of question.");
        }

        return [];
    }

    private IEnumerable<ProvedClaim> ProveOptions(List<bool> key)
    {
        if (_run.Options.Length != key.Count)
        {
            throw new FormatException($"It needs one entry for each of the {key.Count} options.");
        }

        foreach (var (index, option) in _run.Options.Index().Where(entry => !entry.Item.Cases.IsEmpty))
        {
            var name = option.Describe(index);
            yield return Prove(option, name, key[index]);
            if (option.WhatIf is { } whatIf)
            {
                yield return Prove(whatIf, $"{name} under its true-with", isCorrect: true) with
                {
                    Problem = $"The settings in true-with don't make {name} true.",
                };
            }
        }
    }

    private ProvedClaim ProveNumber(NumericQuestion numeric, string formula)
    {
        var values = _run.Original.Cases
            .SelectMany(setup => setup.Run())
            .Select(result => result.Evaluate(formula))
            .Distinct(StringComparer.Ordinal);
        var actual = string.Join(" or ", values);
        var claim = CreateClaim(_run.Original, "the answer", numeric.Answer.ToString(), actual);
        var holds = decimal.TryParse(actual, CultureInfo.InvariantCulture, out var value)
            && numeric.Tolerance.Spans(value, numeric.Answer.Value);
        return AddTranscript(claim with { Holds = holds }, _run.Original.Verdict.Evidence);
    }

    /// <summary>The key has to reach the goal, and the next better value has to miss it.</summary>
    private ProvedClaim ProveSetting(NumericQuestion numeric, int offset)
    {
        var change = $"{numeric.AnswerSetting}={new Quantity(numeric.Answer.Value + offset, "")}";
        var isKey = offset == 0;
        var link = AnswerSettings.Apply(numeric, change);
        if (link is null)
        {
            return CreateClaim(_run.Original, change, Describe(isKey), "out of range") with { Holds = !isKey };
        }

        return Prove(_run.CreateVariant(link), change, isCorrect: isKey);
    }

    private ProvedClaim Prove(OptionRun option, string name, bool isCorrect)
    {
        try
        {
            _ = option.Verdict.Evidence.FormatHeadline();
            var claim = CreateClaim(option, name, Describe(isCorrect), Describe(option.Verdict.IsConfirmed));
            return AddTranscript(claim, option.Verdict.Evidence);
        }
        catch (FormatException invalid)
        {
            var line = (invalid as InvalidRunException)?.Line ?? option.Line ?? _run.Line;
            throw new InvalidRunException(line, $"{name}: {invalid.Message}", invalid);
        }
    }

    private ProvedClaim CreateClaim(OptionRun option, string name, string expected, string actual)
    {
        var subject = option.Cases[0] switch
        {
            ScenarioSetup scenario => scenario.Link,
            HistorySetup => "the history checker",
            ElectionSetup or RaftLogSetup => "the Raft simulator",
            SandboxSetup => "the sandbox",
            ProgramSetup => "its program",
        };
        var line = option.Line ?? _run.Line;
        return new ProvedClaim(_question.Id, subject, name, expected, actual, expected == actual, line)
        {
            Problem = $"The key says that {name} is {expected}, but in the run, it's {actual}.",
        };
    }

    private sealed record Findings(ImmutableArray<ProvedClaim> Claims, bool HasUnconfirmedNumber = false);
}

using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation;
using Interview.Simulation.Programs;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Traces;

namespace Interview.Playback.Runs;

/// <summary>Applies the names from a scenario's file to a run, so the whole page uses the same ones.</summary>
/// <remarks>The run itself keeps its IDs: links and the pointers of stories depend on them.</remarks>
public sealed partial class RunRenamer(ScenarioStory? story)
{
    private const string Article = "the ";

    private readonly ImmutableSortedDictionary<string, string> _names =
        story?.Names ?? ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>Words for the run's variables and statements.</summary>
    public RunTerms Terms { get; } = new(story?.Terms ?? ImmutableSortedDictionary<string, string>.Empty);

    /// <summary>The name of a process on the stage.</summary>
    internal string GetNodeName(string id)
    {
        var name = FindNounPhrase(id) ?? id;
        return Prose.Capitalize(name.StartsWith(Article, StringComparison.Ordinal) ? name[Article.Length..] : name);
    }

    /// <summary>Applies the names to a sentence from the simulator.</summary>
    public string Rewrite(string text)
    {
        var plain = Terms.Phrases.Replace(text);
        var named = _names.IsEmpty ? plain : MentionRegex().Replace(plain, found => RewriteMention(plain, found));
        return Terms.RenameVariables(named);
    }

    /// <summary>A step's name. Keeps the lowercase first letter in "a: P1 sends m1" or "m1 is lost".</summary>
    internal string FormatStep(string name)
    {
        var startsWithId = name.Length > 1 && (name[1] == ':' || char.IsAsciiDigit(name[1]));
        var sentence = startsWithId ? name : Prose.Capitalize(name);
        return Rewrite(Terms.Phrases.DescribeStep(sentence));
    }

    internal Trace RewriteTrace(Trace trace) => new(
        [.. trace.Lanes.Select(lane => new Lane(GetNodeName(lane.Id), lane.Role))],
        [.. trace.Events.Select(RewriteEvent)]);

    internal ScenarioRun RewriteRun(ScenarioRun run) => run with
    {
        Facts = [.. run.Facts.Select(RewriteFact)],
        Verdicts =
        [
            .. run.Verdicts.Select(verdict => new InvariantVerdict(
                verdict.Invariant with { Text = Rewrite(verdict.Invariant.Text) },
                verdict.Holds,
                Rewrite(verdict.Reason))),
        ],
        Trace = RewriteTrace(run.Trace),
    };

    /// <summary>How a sentence refers to a process, such as "the database". Null if it keeps its ID.</summary>
    private string? FindNounPhrase(string id)
    {
        if (_names.TryGetValue(id, out var name))
        {
            return name;
        }

        // A name can be a numbered template. "n{0}: S{1}" maps n0 to S1, so it maps n2 to S3.
        var stem = id.TrimEnd("0123456789".ToCharArray());
        var (key, value) = _names.FirstOrDefault(pair => pair.Key.StartsWith($"{stem}{{", StringComparison.Ordinal));
        if (key is not null && int.TryParse(id.AsSpan(stem.Length), CultureInfo.InvariantCulture, out var number))
        {
            var offset = number - ParseTemplateNumber(TemplateNumberRegex().Match(key));
            return TemplateNumberRegex().Replace(value, first => $"{ParseTemplateNumber(first) + offset}");
        }

        return null;
    }

    private TraceEvent RewriteEvent(TraceEvent traceEvent) => traceEvent with
    {
        Text = Rewrite(Terms.Phrases.DescribeStep(DescribeEvent(traceEvent))),
        Changes = RewriteChanges(traceEvent.Changes),
        Message = RewriteMessage(traceEvent.Message),
        Data = traceEvent.Data is ExecutedStep step
            ? step with { Reads = RewriteChanges(step.Reads) }
            : traceEvent.Data,
    };

    private ImmutableArray<StateChange> RewriteChanges(ImmutableArray<StateChange> changes) =>
    [
        .. changes.Select(change => new StateChange(Terms.GetName(change.Variable), RewriteValue(change.Value)))
            .Where(change => change.Variable.Length > 0),
    ];

    private OutgoingMessage? RewriteMessage(OutgoingMessage? message)
    {
        if (message?.Broadcast is not { } sentence)
        {
            return message;
        }

        return message with { Broadcast = sentence with { Start = Rewrite(sentence.Start) } };
    }

    /// <summary>Some models give only the name of the violated invariant.</summary>
    private string DescribeEvent(TraceEvent traceEvent)
    {
        if (traceEvent.Data is not BrokenProperty property)
        {
            return traceEvent.Text;
        }

        var named = ScenarioCatalog.Find(story?.Slug ?? "")?.Invariants.FirstOrDefault(
            invariant => invariant.Name == property.Text);
        return $"That breaks the invariant: “{named?.Text ?? Prose.Capitalize(property.Text) + "."}”";
    }

    private static int ParseTemplateNumber(Match match) =>
        match.Success ? int.Parse(match.Groups["number"].Value, CultureInfo.InvariantCulture) : 0;

    private string RewriteValue(string value)
    {
        var isCapitalized = value.Length > 0 && char.IsAsciiLetterUpper(value[0]);
        return isCapitalized && FindNounPhrase(value) is not null ? GetNodeName(value) : value;
    }

    private Fact RewriteFact(Fact fact) => fact with
    {
        Definition =
            fact.Definition with { Label = Rewrite(fact.Definition.Label), Meaning = Rewrite(fact.Definition.Meaning) },
        Steps = fact.Steps.IsDefault
            ? []
            : [.. fact.Steps.Select(step => new FormulaStep(Rewrite(step.Text), Rewrite(step.Formula)))],
    };

    private string RewriteMention(string text, Match found)
    {
        var id = found.Groups["id"];
        var name = FindNounPhrase(id.Value);
        if (name is null)
        {
            return found.Value;
        }

        var before = text[..found.Index];
        var startsSentence = before is "" or [.., '.' or '?', ' '];
        var word = WordBeforeRegex().Match(before).Value.TrimEnd();

        // The A in "A reads" is a process, but in "A read" it's an article, and in "account A" it names something else.
        var isArticle = id.Value == "A" && startsSentence && NounRegex().IsMatch(text.AsSpan(id.Index + 1));
        if (isArticle || QualifierRegex().IsMatch(word))
        {
            return found.Value;
        }

        // In "replica A", the text already has the first word of the name.
        var followsFirstWord = word.Length > 0 && name.StartsWith($"{word} ", StringComparison.OrdinalIgnoreCase);
        if (followsFirstWord)
        {
            return name[(word.Length + 1)..];
        }

        var hasCapitalArticle = found.Value.StartsWith("Th", StringComparison.Ordinal);
        if (startsSentence || hasCapitalArticle)
        {
            return Prose.Capitalize(name);
        }

        return name;
    }

    /// <summary>An ID such as <c>A</c> or <c>n0</c>, or a word after its article; not in a formula.</summary>
    [GeneratedRegex(
        @"(?<![\w(])(?:(?<id>[A-Z]\d*|n\d+|Ring \d)(?![\w(]| [=+<>])"
        + @"|[Tt]he (?<id>[a-z]+)\b(?! (?:service|node|key|shard|server)))",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000)]
    private static partial Regex MentionRegex();

    [GeneratedRegex(
        @"^ (?!(?:\w*[^s\W]s|and|or|can|cannot|made|wrote|then|now|still|will|did|must|never|also|may)\b)\w",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000)]
    private static partial Regex NounRegex();

    [GeneratedRegex(@"\w+ $", RegexOptions.RightToLeft, matchTimeoutMilliseconds: 1000)]
    private static partial Regex WordBeforeRegex();

    [GeneratedRegex("^(?:account|row|side|value|buyer|client|doctor|process|worker)$", RegexOptions.IgnoreCase, 1000)]
    private static partial Regex QualifierRegex();

    [GeneratedRegex(@"\{(?<number>\d{1,6})\}", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex TemplateNumberRegex();
}

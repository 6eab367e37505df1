using System.Text;
using Interview.Questions;
using Interview.Questions.Kinds;

namespace Interview.Exchange.Tests;

/// <summary>Types random questions in every combination of styles, and imports them.</summary>
[Trait("Category", "Sampled")]
[Trait("Category", "CI")]
public sealed class TypedLayoutProperties
{
    private static readonly QuestionBank Bank = QuestionBank.Load(Path.Combine(AppContext.BaseDirectory, "Tables"));

    // In a style, # is the number, @ is the text, and $ is a letter. A style after "?" is awkward, so it may be held.
    private static readonly string[] Starts =
    [
        "#. @", "#) @", "Q#. @", "Q: @", "Question #: @", "**#. @**", "#. **@**", "**@**", "%% @", "%%% #. @",
        "%%% Question #\n@", "**Question #:**\n\n@", "- @", "@", "<details><summary>@</summary>",
    ];

    private static readonly string[] OptionStyles =
        ["$) @", "$. @", "($) @", "   $. @", "- $) @", "  - @", "two a line", "?   N) @", "?@"];

    private static readonly string[] KeyStyles =
    [
        "Answer: $", "**Answer:** $) @", "Correct answer: @", "Answer: $ - @", "ANSWER: $", "The answer is $.",
        "Correct answers:\n$. @", "star", "bold", "task", "(correct)", "check", "bold and key", "key at the end",
        "?trailing star", "?Answer: $ is the one", "?$", "?none",
    ];

    private static readonly string[] AnswerStyles =
        ["", "@", "\n@", "Answer: @", "A: @", "**Answer:**\n\n@", "Answer #: @", "?same line"];

    private static readonly string[] Words =
    [
        "lease", "quorum", "replica", "log", "clock", "token", "shard", "queue", "cache", "index", "leader", "retry",
        "snapshot", "partition", "timeout", "commit", "broker", "gossip", "tombstone", "checksum",
    ];

    [Fact]
    public void A_choice_comes_back_exactly_or_is_held()
    {
        var layouts = Starts.SkipLast(1).SelectMany(_ => OptionStyles, (start, options) => (start, options))
            .SelectMany(_ => KeyStyles, (outer, key) => new Layout(outer.start, outer.options, key, Answer: ""));
        Check(layouts.Where(layout => layout.Key != "key at the end" || layout.Start.Contains('#')));
    }

    [Fact]
    public void A_written_question_comes_back_exactly_or_is_held() =>
        Check(Starts.SelectMany(_ => AnswerStyles, (start, answer) => new Layout(start, Options: "", Key: "", answer)));

    private static void Check(IEnumerable<Layout> layouts)
    {
        var faults = new List<string>();
        foreach (var (seed, layout) in Sweep.Sample(layouts.Index()))
        {
            var random = new Random(seed);
            var questions = Enumerable.Range(0, random.Next(2, 6)).Select(_ => Generate(random, layout)).ToList();
            var text = layout.Type(questions, hasBlankLines: seed % 3 > 0);
            if (FindFault(text, questions, layout.IsPlain) is { } fault)
            {
                faults.Add($"{layout} {fault}\n{text}");
            }
        }

        Assert.True(faults.Count == 0, $"{faults.Count} layouts fail:\n{string.Join("\n\n", faults.Take(200))}");
    }

    private static string? FindFault(string text, List<Typed> questions, bool isPlain)
    {
        var import = new ImportReader("own", new ImportDefaults("none", 3))
            .Read(new MemoryStream(Encoding.UTF8.GetBytes(text)), "");
        var accepted = import.Files.Where(file => file.Doubts.IsEmpty).Select(Describe).ToList();
        var expected = questions.ConvertAll(question => question.ToString());
        if (accepted.Except(expected, StringComparer.Ordinal).FirstOrDefault() is { } wrong)
        {
            return $"misreads {wrong}";
        }

        var isHeld = accepted.Count < import.Files.Length;
        if (isHeld ? isPlain : !accepted.SequenceEqual(expected, StringComparer.Ordinal))
        {
            return $"holds or skips: {import.Files.SelectMany(file => file.Doubts).FirstOrDefault()?.Message}";
        }

        return isPlain && (import.Notes.Length > 0 || import.Unused.Length > 0) ? "raises a false alarm" : null;
    }

    private static string Describe(ImportedFile file)
    {
        var question = Bank.Restore("own/a", QuestionSource.SetField(file.Text, "id", "own/a"));
        if (question is not ChoiceQuestion choice)
        {
            return new Typed(question.Prompt.Plain, [], [], question.RightAnswer.Plain).ToString();
        }

        int[] key = [.. choice.Options.Index().Where(option => option.Item.IsRight).Select(option => option.Index)];
        string[] options = [.. choice.Options.Select(option => option.Text.Plain)];
        return new Typed(question.Prompt.Plain, options, key, question.Explanation.Plain).ToString();
    }

    private static Typed Generate(Random random, Layout layout)
    {
        var words = random.GetItems(Words, 2);
        var prompt = random.Next(4) switch
        {
            0 => $"Which {words[0]} outlives a {words[1]}?",
            1 => $"A {words[0]} is lost. What happens to the {words[1]}?",
            2 => $"Explain how a {words[0]} differs from a {words[1]}.",
            _ => $"Why does {random.Next(2, 99)} ms of {words[0]} delay matter?",
        };
        if (layout.Options.Length == 0)
        {
            return new Typed(prompt, [], [], layout.Answer.Length == 0 ? "" : $"The {words[1]} can expire first.");
        }

        var options = Words.ToArray();
        random.Shuffle(options);
        options =
            [.. options.Take(random.Next(3, 6)).Select(word => random.Next(2) == 0 ? $"A {word}" : $"The {word}")];
        var indexes = Enumerable.Range(0, options.Length).ToArray();
        random.Shuffle(indexes);
        return new Typed(prompt, options, [.. indexes.Take(random.Next(1, 3)).Order()], Answer: "");
    }

    private sealed record Typed(string Prompt, string[] Options, int[] Key, string Answer)
    {
        public override string ToString() => $"{Prompt} [{string.Join('|', Options)}] {string.Join(',', Key)} {Answer}";
    }

    private sealed record Layout(string Start, string Options, string Key, string Answer)
    {
        public bool IsPlain => !((string[])[Options, Key, Answer]).Any(style => style.StartsWith('?'))
            && !(Options == "  - @" && Key is "star" or "bold")
            && !(Start.Contains('\n') && Answer is "@" or "\n@");

        public string Type(List<Typed> questions, bool hasBlankLines)
        {
            var texts = questions.Select((question, index) => Type(question, index + 1));
            var text = string.Join(hasBlankLines || Start == "@" ? "\n\n" : "\n", texts);
            var keys = questions.Select((question, index) => $"{index + 1}. {FormatKey("$", question)}");
            return Key == "key at the end" ? $"{text}\n\nAnswers\n{string.Join('\n', keys)}" : text;
        }

        private static string Fill(string style, int index, string text) => style.TrimStart('?')
            .Replace("$", $"{(char)('A' + index)}").Replace("N)", $"{index + 1})").Replace("@", text);

        private static string FormatKey(string style, Typed question)
        {
            var start = style.IndexOfAny(['$', '@']);
            var end = style.LastIndexOfAny(['$', '@']) + 1;
            var keys = question.Key.Select(index => Fill(style[start..end], index, question.Options[index]));
            return style[..start].TrimStart('?') + string.Join(style.Contains('\n') ? "\n" : ", ", keys) + style[end..];
        }

        private string Type(Typed question, int number)
        {
            var prompt = Answer == "?same line" ? $"{question.Prompt} - {question.Answer}" : question.Prompt;
            var lines = new List<string> { Start.Replace("#", $"{number}").Replace('%', '#').Replace("@", prompt) };
            var options = question.Options.Select((_, index) => FormatOption(question, index));
            lines.AddRange(Options == "two a line" && Key != "task"
                ? options.Chunk(2).Select(pair => string.Join('\t', pair))
                : options);
            if (Key.AsSpan().ContainsAny('$', '@') || Key == "bold and key")
            {
                lines.Add(FormatKey(Key == "bold and key" ? "Answer: $" : Key, question));
            }

            if (Answer.Contains('@'))
            {
                lines.Add(Answer.Replace("#", $"{number}").Replace("@", question.Answer));
            }

            return string.Join('\n', lines) + (Start.StartsWith('<') ? "\n</details>" : "");
        }

        private string FormatOption(Typed question, int index)
        {
            var style = Options == "two a line" ? "$. @" : Options;
            var text = question.Options[index];
            var isRight = question.Key.Contains(index);
            return (Key, isRight) switch
            {
                ("task", _) => $"- [{(isRight ? 'x' : ' ')}] {text}",
                ("star", true) =>
                    Fill(style.Contains('$') ? style.Insert(style.IndexOfAny(['(', '$']), "*") : style, index, text),
                ("bold" or "bold and key", true) => Fill(style, index, $"**{text}**"),
                ("(correct)", true) => Fill(style, index, $"{text} (correct)"),
                ("check", true) => Fill(style, index, $"{text} ✅"),
                ("?trailing star", true) => Fill(style, index, $"{text} *"),
                _ => Fill(style, index, text),
            };
        }
    }
}

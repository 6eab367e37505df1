using System.Collections.Immutable;
using Interview.Mocks.Estimates;
using Interview.Mocks.Sessions;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Questions.Scripts;
using OpenQuestion = Interview.Questions.Kinds.Open.OpenQuestion;

namespace Interview.Mocks.Listening;

/// <summary>Finds an answer's closest passage for each rubric point, without judging whether it's correct.</summary>
public sealed class AnswerListener(QuestionBank bank, string answer)
{
    /// <summary>More than anyone writes in an interview.</summary>
    private const int MaxPassages = 1000;

    private const int MaxQuestions = 50;

    /// <summary>A check is a whole sentence with an example, so one word in common is often chance.</summary>
    private const int MinSharedWordsWithCheck = 2;

    /// <summary>A session's notes cover a whole design, so most passages share a word or two with any point.</summary>
    private const int MinSharedWordsInSession = 3;

    /// <summary>An answer to a single question is already on its subject.</summary>
    private const int MinSharedWordsInAnswer = 1;

    private readonly List<Utterance> _passages = [.. Listener.SplitPassages(new Utterance(answer)).Take(MaxPassages)];

    private Utterance WholeText => field ??= new(string.Join('\n', _passages.Select(passage => passage.Text)));

    private HashSet<string> Words => field ??= Stems.SplitWords(answer).ToHashSet(StringComparer.Ordinal);

    /// <summary>
    /// Like <see cref="Suggest(OpenQuestion)"/>, but a point without a model sentence gets one from the model answer.
    /// </summary>
    public ImmutableArray<PointSuggestion> Compare(OpenQuestion question)
    {
        var models = new AnswerListener(bank, question.ModelAnswer.Plain).Suggest(question);
        return
        [
            .. Suggest(question).Zip(
                models, (own, model) => own with { Model = own.Model ?? model.Passage?.Trim('"', '“', '”') }),
        ];
    }

    /// <summary>One suggestion for each point of the question's rubric.</summary>
    internal ImmutableArray<PointSuggestion> Suggest(OpenQuestion question)
    {
        var rubric = question.Rubric.Select(point => point.Text.Plain);
        var stages = from mock in bank.Mocks
                     from stage in mock.Stages.Index()
                     where StageIds.GetQuestionId(mock, stage.Item) == question.Id
                         && stage.Item.Rubric.Select(point => point.Plain).SequenceEqual(rubric, StringComparer.Ordinal)
                     select (mock, stage.Index);
        var (sourceMock, stageIndex) = stages.FirstOrDefault();
        if (sourceMock is not null)
        {
            return Suggest(sourceMock, stageIndex, MinSharedWordsInAnswer);
        }

        var points = question.Rubric
            .Select((point, number) => new RubricPoint(Stage: 0, number, point.Text.Plain)
            {
                Heard = new Phrases(point.Terms.SelectMany(ExpandTerm)),
            })
            .ToList();
        var listener = new Listener(bank.Scripts.Lexicon, points);
        return [.. points.Select(point => Suggest(listener, point, MinSharedWordsInAnswer))];
    }

    /// <summary>One suggestion for each point of a stage's rubric.</summary>
    public ImmutableArray<PointSuggestion> Suggest(MockInterview mock, int stage) =>
        Suggest(mock, stage, MinSharedWordsInSession);

    private ImmutableArray<PointSuggestion> Suggest(MockInterview mock, int stage, int minSharedWords)
    {
        var script = bank.Scripts.GetScript(mock);
        var listener = Listener.ForMock(bank, mock);
        var questions = new Lazy<ILookup<string, string>>(() => GroupQuestionsByIntent(script));
        return [.. script.Points.Where(point => point.Stage == stage).Select(SuggestPoint)];

        PointSuggestion SuggestPoint(RubricPoint point)
        {
            if (point.Intents.SelectMany(intent => questions.Value[intent]).FirstOrDefault() is { } question)
            {
                return new PointSuggestion(question, point.Model);
            }

            var estimates = point.Numbers.Select(number => FindEstimate(script, number)).ToList();
            if (estimates.Count > 0 && !estimates.Contains(null))
            {
                var quote = string.Join(' ', estimates.Distinct(StringComparer.Ordinal));
                return new PointSuggestion(quote, point.Model);
            }

            if (point.Drills is not { } part || script.Drills.IsEmpty)
            {
                return Suggest(listener, point, minSharedWords);
            }

            var closest = script.Drills.Select(drill => ToPoint(drill, part))
                .MaxBy(candidate => listener.Detects(candidate, WholeText))!;
            return Suggest(listener, closest, minSharedWords);
        }
    }

    /// <summary>Finds the closest passage for each check of a spoken question, or null if none is related.</summary>
    public ImmutableArray<string?> FindClosest(IEnumerable<string> checks)
    {
        var points = checks.Select((check, number) => new RubricPoint(Stage: 0, number, check)).ToList();
        var listener = new Listener(bank.Scripts.Lexicon, points);
        return [.. points.Select(point => Suggest(listener, point, MinSharedWordsWithCheck).Passage)];
    }

    /// <summary>Whether the answer seems to make a point, which takes more than a passage on its subject.</summary>
    internal bool Detects(MockInterview mock, RubricPoint point)
    {
        var script = bank.Scripts.GetScript(mock);
        if (!point.Numbers.IsEmpty && point.Numbers.All(number => FindEstimate(script, number) is not null))
        {
            return true;
        }

        return Listener.ForMock(bank, mock).Detects(point, WholeText);
    }

    private PointSuggestion Suggest(Listener listener, RubricPoint point, int minSharedWords)
    {
        // A short answer is a single passage, which every point would quote in full.
        var passages = _passages is [var only] ? [.. only.Sentences] : _passages;
        var closest = listener.Rank(point, passages, passage => passage)
            .FirstOrDefault(IsRelated);
        return new PointSuggestion(closest?.Text, point.Model);

        bool IsRelated(Utterance passage) =>
            listener.CountSharedWords(point, passage) >= minSharedWords || listener.Detects(point, passage);
    }

    /// <summary>A term such as "idempot" also stands for the words in the answer that start with it.</summary>
    private IEnumerable<string> ExpandTerm(string term)
    {
        var words = Stems.SplitWords(term);
        if (words.Length == 0)
        {
            return [];
        }

        var leading = words[..^1];
        var last = words[^1];
        return Words.Where(word => word.StartsWith(last, StringComparison.Ordinal))
            .Append(last)
            .Select(word => string.Join(' ', [.. leading, word]));
    }

    private string? FindEstimate(MockScript script, ExpectedNumber expected) => (
        from sentence in WholeText.Sentences
        from estimate in EstimateReader.Read(sentence)
        where estimate.ConvertTo(expected) is { } value && EstimateChecker.Matches(value, expected)
            && estimate.IsAbout(expected, script) != false
        select sentence.Text).FirstOrDefault();

    private ILookup<string, string> GroupQuestionsByIntent(MockScript script) => WholeText.Sentences
        .Where(Listener.IsAsking)
        .Take(MaxQuestions)
        .SelectMany(sentence => script.Understand(sentence.Text).Answers, (sentence, intent) => (intent.Id, sentence))
        .ToLookup(match => match.Id, match => match.sentence.Text, StringComparer.Ordinal);

    /// <summary>A point such as "Says what it costs" has a different answer for each drill.</summary>
    private static RubricPoint ToPoint(MockDrill drill, DrillPart part)
    {
        var blank = new RubricPoint(Stage: 0, Number: 0, Text: "");
        return part switch
        {
            DrillPart.Cause => blank with { Heard = drill.Cause, Model = drill.ModelCause },
            DrillPart.Price => blank with { Heard = drill.Price, Model = drill.ModelPrice },
            _ => blank with { Model = drill.Options.FirstOrDefault(fix => fix.Holds)?.Text },
        };
    }
}

/// <summary>The two texts to compare for a rubric point.</summary>
/// <param name="Passage">The answer's closest passage, or null if none is related.</param>
/// <param name="Model">How a strong candidate makes the point, if the rubric says.</param>
public sealed record PointSuggestion(string? Passage, string? Model);

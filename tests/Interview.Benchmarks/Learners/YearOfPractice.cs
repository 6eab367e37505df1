using System.Text.Json;
using Interview.Data.Sessions;
using Interview.Practice.Choosing;
using Interview.Questions;

namespace Interview.Benchmarks.Learners;

/// <summary>Generates the data of learners who practice daily for a year.</summary>
internal sealed class YearOfPractice(QuestionBank bank, DateTimeOffset end)
{
    private const int Days = 365;

    /// <summary>The number of answers per day, which is ten million a year for 1,000 learners.</summary>
    public const int AnswersPerDay = 28;

    private const int ReadGuides = 60;
    private const int DoneScenarios = 10;
    private const int Bookmarks = 20;

    private const string SessionColumns =
        "id, user_id, quiz, title, mode, asks_certainty, started_at, deadline, finished_at, position, wishes";

    private const string ItemColumns =
        "session_id, place, section, section_title, question_id, content_hash, seed, is_flagged, hints, is_shown";

    private const string AttemptColumns =
        "id, user_id, session_id, place, question_id, content_hash, seed, try, response, score, certainty, at, hints, "
        + "took_ms, moves_schedule";

    // Increasing IDs insert much faster, and the app's IDs also increase.
    private long _ids;

    /// <summary>The number of answers per learner.</summary>
    public const int AnswersPerLearner = Days * AnswersPerDay;

    /// <summary>Inserts filler learners, who never sign in.</summary>
    public async Task<Guid[]> AddLearners(BulkDatabase database, int count, CancellationToken cancel)
    {
        var learners = Enumerable.Range(0, count).Select(_ => Guid.CreateVersion7(end.AddDays(-Days))).ToArray();
        await database.Add(
            "users", "id, created_at", learners.Select(id => new object?[] { id, end.AddDays(-Days) }), cancel);
        return learners;
    }

    /// <summary>Inserts the question contents that the answers reference.</summary>
    public async Task AddContents(BulkDatabase database, IReadOnlySet<string> known, CancellationToken cancel) =>
        await database.Add(
            "contents",
            "hash, question_id, source",
            bank.Questions.Where(question => !known.Contains(question.ContentHash))
                .Select(question => new object?[] { question.ContentHash, question.Id, question.Source }),
            cancel);

    /// <summary>Writes an answer that each learner has just given, as another node would.</summary>
    public async Task AddAnswer(BulkDatabase database, IEnumerable<Guid> learners, CancellationToken cancel)
    {
        var question = bank.Questions[(int)(_ids % bank.Questions.Length)];
        await database.Add("attempts", AttemptColumns, learners.Select(learner => new object?[]
        {
            NextId(), learner, null, null, question.Id, question.ContentHash, 0L, 1, "0", 1.0, null,
            DateTimeOffset.UtcNow, 0, null, true,
        }), cancel);
        await database.ChangeRevisions(cancel);
    }

    /// <summary>Inserts a learner's history, for a year by default.</summary>
    public async Task Add(BulkDatabase database, Guid learner, int seed, CancellationToken cancel, int days = Days)
    {
        var chance = new Random(seed);
        var sessions = Enumerable.Range(1, days).Select(ago => end.AddDays(-ago)).Reverse()
            .Select(start => (Id: NextId(), Start: start))
            .ToArray();
        var options = JsonSerializer.Serialize(new PracticeOptions(Wish.Best, AnswersPerDay, Subjects: [], Kinds: []));
        await database.Add("sessions", SessionColumns, sessions.Select(session => new object?[]
        {
            session.Id, learner, "practice", "Practice", "Practice", true, session.Start, null,
            session.Start.AddMinutes(AnswersPerDay), AnswersPerDay - 1, options,
        }), cancel);

        var asked = (
            from session in sessions
            from index in Enumerable.Range(0, AnswersPerDay)
            select (session, index, Question: bank.Questions[chance.Next(bank.Questions.Length)])).ToArray();
        await database.Add("session_items", ItemColumns, asked.Select(item => new object?[]
        {
            item.session.Id, item.index, "a", "A module", item.Question.Id, item.Question.ContentHash, 0L, false, 0,
            false,
        }), cancel);
        await database.Add("attempts", AttemptColumns, asked.Select(item =>
        {
            var at = item.session.Start.AddMinutes(item.index);
            var score = chance.NextDouble() < 1.05 - (item.Question.Level * 0.15) ? 1.0 : 0.0;
            return new object?[]
            {
                NextId(), learner, item.session.Id, item.index, item.Question.Id,
                item.Question.ContentHash, 0L, 1, "0", score, chance.Next(1, 4), at, 0, chance.Next(5_000, 90_000),
                true,
            };
        }), cancel);
    }

    /// <summary>Inserts a learner's read marks on guides and scenarios, and bookmarks on questions.</summary>
    public Task AddSavedItems(BulkDatabase database, Guid learner, CancellationToken cancel)
    {
        var guides = bank.Guides.Take(ReadGuides).Select(guide => $"guide/{guide.Topic}");
        var scenarios = bank.Stories.Take(DoneScenarios).Select(story => $"scenario/{story.Slug}");
        var readMarks = guides.Concat(scenarios).Select(item => new object?[] { learner, item, false, true, end });
        var bookmarks = bank.Questions.Take(Bookmarks)
            .Select(question => new object?[] { learner, $"question/{question.Id}", true, false, end });
        return database.Add(
            "kept_items", "user_id, item, is_bookmarked, is_read, changed_at", readMarks.Concat(bookmarks), cancel);
    }

    private Guid NextId() => Guid.CreateVersion7(end.AddDays(-Days).AddMilliseconds(_ids++));
}

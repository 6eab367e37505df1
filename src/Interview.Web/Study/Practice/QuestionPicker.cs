using System.Collections.Immutable;
using Interview.Data.Learning;
using Interview.Data.Questions;
using Interview.Data.Sessions;
using Interview.Practice.Choosing;
using Interview.Practice.Coaching;
using Interview.Practice.Drawing;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.SingleChoice;
using Interview.Web.Library.Questions;
using Interview.Web.Shared;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Practice;

/// <summary>Chooses what a learner is asked next, and says why.</summary>
internal sealed class QuestionPicker(
    QuestionBank bank,
    AnswerLog log,
    PracticeSessions practice,
    OwnQuestions ownQuestions,
    DayReader days,
    TimeProvider time)
{
    /// <summary>The default number of questions in a session.</summary>
    public const int DefaultLength = 10;

    /// <summary>The placeholder subject for a learner's own questions.</summary>
    public static readonly Subject OwnQuestionsSubject = new(OwnQuestions.SubjectSlug, "Your questions");

    /// <summary>The number of variants to try when looking for one that the learner hasn't seen.</summary>
    private const int VariantsToTry = 8;

    /// <summary>The number of single-answer questions asked before any other kind.</summary>
    private const int InitialSimpleQuestions = 5;

    private static readonly Guid NoSession = Guid.Empty;

    /// <summary>The bank's practice questions, in teaching order by topic and then easiest first.</summary>
    /// <remarks>Listing them parses the whole bank, which the home page mustn't wait for.</remarks>
    public ImmutableArray<Question> Questions => !field.IsDefault ? field : field =
    [
        .. bank.Questions
            .Where(question => question is not CodeQuestion)
            .OrderBy(question => bank.Topics.IndexOf(bank.FindTopic(question.Topic)!))
            .ThenBy(question => question.Level),
    ];

    public static PracticeCandidate ToCandidate(Question question) =>
        new(question.Id, question.Topic, question.Level, AnswerDisplays.Get(question));

    /// <summary>Lists the questions that a learner can be asked: the bank's and their own.</summary>
    /// <param name="user">The learner, or null before there is one.</param>
    public async Task<ImmutableArray<Question>> ListQuestions(Guid? user, CancellationToken cancel = default) =>
        Questions.AddRange(await ownQuestions.ListForUser(user, cancel));

    /// <summary>The slug of the subject that a question is practiced with.</summary>
    public string GetSubjectSlug(Question question) => GetSubject(question).Slug;

    /// <summary>The subject that a question is practiced with.</summary>
    public Subject GetSubject(Question question)
    {
        if (OwnQuestions.IsOwn(question.Id))
        {
            return OwnQuestionsSubject;
        }

        return bank.FindTopic(question.Topic)?.Subject ?? OwnQuestionsSubject;
    }

    /// <summary>
    /// Parses the options from a URL. The input is untrusted, so only names that questions have are kept.
    /// </summary>
    public PracticeOptions ParseOptions(
        ImmutableArray<Question> questions,
        string? wish,
        int length,
        IEnumerable<string> subjects,
        IEnumerable<string> kinds)
    {
        var knownSubjects = subjects.Distinct(StringComparer.Ordinal)
            .Where(slug => questions.Any(question => GetSubjectSlug(question) == slug));
        var knownKinds = kinds.Distinct(StringComparer.Ordinal)
            .Where(kind => questions.Any(question => question.Kind == kind));
        return new PracticeOptions(
            FormText.ParseEnum<Wish>(wish) ?? Wish.Best,
            Math.Clamp(length, 1, PracticeOptions.MaxQuestions),
            [.. knownSubjects],
            [.. knownKinds]);
    }

    /// <summary>Starts a session and returns its ID, or null if no question matches the options.</summary>
    public async Task<Guid?> Start(Guid user, PracticeOptions options, bool asksConfidence)
    {
        if (!options.Questions.IsEmpty)
        {
            var listed = await FindFirstExisting(user, options.Questions);
            if (listed is null)
            {
                return null;
            }

            return await practice.Start(user, options, asksConfidence, listed);
        }

        var day = await days.Load(user);
        if (day is null)
        {
            return null;
        }

        var first = await Choose(user, day, options, asked: [], NoSession);
        if (first is null)
        {
            return null;
        }

        var matching = await ListMatching(user, options, day, NoSession);
        var available = matching.Count(question =>
            options.Wish != Wish.OnlyDue || day.DueQuestions.Contains(question.Id, StringComparer.Ordinal));
        return await practice.Start(user, options.LimitTo(available), asksConfidence, first);
    }

    /// <summary>Asks a session's next question, or else its next retry. Returns false if neither is left.</summary>
    public async Task<bool> AskNext(Guid user, Session session)
    {
        var next = await ChooseNext(user, session);
        next ??= await FindFirstExisting(user, session.PendingRetries, ChosenQuestion.RetryReason);
        if (next is null)
        {
            return false;
        }

        var result = await practice.Ask(user, session, next);
        return result is Done;
    }

    /// <summary>Chooses a question that the session hasn't asked yet, or returns null if it needs no more.</summary>
    private async Task<ChosenQuestion?> ChooseNext(Guid user, Session session)
    {
        var options = session.Wishes;
        string[] asked = [.. session.Items.Select(item => item.Question.Id)];
        if (options is null || asked.Length >= session.Length)
        {
            return null;
        }

        if (!options.Questions.IsEmpty)
        {
            return await FindFirstExisting(user, options.Questions.Except(asked, StringComparer.Ordinal));
        }

        var day = await days.Load(user);
        if (day is null)
        {
            return null;
        }

        return await Choose(user, day, options, asked, session.Id);
    }

    /// <summary>Finds the first of the given questions that still exists.</summary>
    private async Task<ChosenQuestion?> FindFirstExisting(Guid user, IEnumerable<string> ids, string? reason = null)
    {
        foreach (var id in ids)
        {
            var question = bank.Find(id) ?? await ownQuestions.Find(user, id);
            if (question is not (null or CodeQuestion))
            {
                var why = reason ?? bank.FindTopic(question.Topic)?.Title ?? "One of your own questions.";
                return await CreateChosenQuestion(user, question, why);
            }
        }

        return null;
    }

    private async Task<ChosenQuestion?> Choose(
        Guid user, DailyPlan day, PracticeOptions options, IReadOnlyList<string> asked, Guid session)
    {
        var matching = await ListMatching(user, options, day, session);
        if (options.Wish != Wish.Cram && FindDueReview(day, asked, matching) is { } review)
        {
            var topic = bank.FindTopic(review.Topic)?.Title ?? "one of your own questions";
            return await CreateChosenQuestion(user, review, $"Back today: {topic}.");
        }

        return await ChooseOther(user, day, options, asked, matching);
    }

    private static Question? FindDueReview(DailyPlan day, IReadOnlyList<string> asked, List<Question> matching)
    {
        foreach (var id in day.DueQuestions.Except(asked, StringComparer.Ordinal))
        {
            if (matching.Find(question => question.Id == id) is { } review)
            {
                return review;
            }
        }

        return null;
    }

    private async Task<ChosenQuestion?> ChooseOther(
        Guid user, DailyPlan day, PracticeOptions options, IReadOnlyList<string> asked, List<Question> matching)
    {
        var skills = day.Learner.Answers.Skills;
        var now = time.GetUtcNow();
        var chooser = new PracticeChooser(day.Coached.Progress, skills, asked, now);
        var isBeginner = skills.Count < InitialSimpleQuestions && options.Wish != Wish.OnlyDue;
        var dayToFollow = FollowsPlan(options) ? day : null;
        var pools = ListPools(dayToFollow, matching);
        if (isBeginner)
        {
            pools = PutSingleChoiceFirst(pools);
        }

        var choice = pools.Select(ChooseFrom).FirstOrDefault(chosen => chosen is not null);
        if (choice is null)
        {
            return null;
        }

        // Alternate with the learner's own questions, which would otherwise wait months behind the bank's new ones.
        var wasLastOwn = asked.Count > 0 && OwnQuestions.IsOwn(asked[^1]);
        if (IsNew(choice) && !wasLastOwn)
        {
            var unseenOwn = matching.Where(own => OwnQuestions.IsOwn(own.Id) && !skills.ContainsKey(own.Id));
            choice = ChooseFrom(unseenOwn) ?? choice;
        }

        var why = OwnQuestions.IsOwn(choice.Question) && IsNew(choice)
            ? "One of your own questions, new to you."
            : PracticeReasonText.Describe(choice.Why, bank, now);
        return await CreateChosenQuestion(user, matching.First(question => question.Id == choice.Question), why);

        Choice? ChooseFrom(IEnumerable<Question> pool) => chooser.Choose(pool.Select(ToCandidate), options.Wish);
    }

    /// <summary>Choosing a topic or a kind of session wins over the plan.</summary>
    private static bool FollowsPlan(PracticeOptions options) => options is { Wish: Wish.Best, Subjects.IsEmpty: true };

    /// <summary>
    /// Lists the pools to search, in order. With a plan: new questions on weak topics and on today's, then on those
    /// already started. Then come the round's, and only then everything.
    /// </summary>
    private static IEnumerable<IEnumerable<Question>> ListPools(DailyPlan? day, List<Question> matching)
    {
        if (day is null)
        {
            yield return matching;
            yield break;
        }

        var skills = day.Learner.Answers.Skills;
        var unseen = matching.FindAll(question => !question.IsBackground && !skills.ContainsKey(question.Id));
        if (day.Plan is not null)
        {
            var todaysTopics = day.Coached.Visits.All.Select(visit => visit.Subject);
            var priorityTopics = day.Coached.ShakyTopics.Concat(todaysTopics).ToList();
            var started = day.Coached.StartedTopics;
            yield return unseen.Where(question => priorityTopics.Contains(question.Topic, StringComparer.Ordinal));
            yield return unseen.Where(question => started.Contains(question.Topic, StringComparer.Ordinal));
        }

        var roundOrWeak = day.Coached.Progress.ExamTopics.Concat(day.Coached.ShakyTopics).ToList();
        yield return unseen.Where(question => roundOrWeak.Contains(question.Topic, StringComparer.Ordinal));
        yield return matching;
    }

    /// <summary>Precedes each pool with a pool of only its single-answer questions.</summary>
    private static IEnumerable<IEnumerable<Question>> PutSingleChoiceFirst(IEnumerable<IEnumerable<Question>> pools)
    {
        foreach (var pool in pools)
        {
            yield return pool.Where(question => question is SingleChoiceQuestion);
            yield return pool;
        }
    }

    private async Task<List<Question>> ListMatching(Guid user, PracticeOptions options, DailyPlan day, Guid session)
    {
        var learner = day.Learner;
        var due = day.DueQuestions;
        var maxLevel = DifficultyLevels.GetMax(learner.Settings.Level);
        var openInOtherSessions = await practice.ListOpenElsewhere(user, session);
        var questions = await ListQuestions(user);
        return
        [
            .. questions.Where(question => Matches(options, question))
                .Where(question => !openInOtherSessions.Contains(question.Id))
                .Where(question => question.Level <= maxLevel || IsAskedAtAnyLevel(question)),
        ];

        bool IsAskedAtAnyLevel(Question question) =>
            due.Contains(question.Id, StringComparer.Ordinal)
            || learner.Answers.Skills.ContainsKey(question.Id)
            || OwnQuestions.IsOwn(question.Id);
    }

    private async Task<ChosenQuestion> CreateChosenQuestion(Guid user, Question question, string why) =>
        new(question.Draw(await PickLeastSeenSeed(user, question)), GetSubject(question), why);

    /// <summary>The seed of a variant that the learner has seen least often.</summary>
    private async Task<ulong> PickLeastSeenSeed(Guid user, Question question)
    {
        if (question.Family is not { } family)
        {
            return 0;
        }

        var pastSeeds = await log.ListSeeds(user, question.Id);
        var timesSeen = pastSeeds.CountBy(family.IndexOf).ToDictionary();
        var firstSeed = (ulong)Random.Shared.NextInt64();
        var seeds = Enumerable.Range(0, VariantsToTry).Select(offset => firstSeed + (ulong)offset);
        return Pool.Draw(seeds, count: 1, CountTimesSeen, seed: firstSeed)[0];

        int CountTimesSeen(ulong seed) => timesSeen.GetValueOrDefault(family.IndexOf(seed));
    }

    private bool Matches(PracticeOptions options, Question question) =>
        MatchesFilter(options.Subjects, GetSubjectSlug(question)) && MatchesFilter(options.Kinds, question.Kind);

    private static bool MatchesFilter(ImmutableArray<string> selected, string name) =>
        selected.IsEmpty || selected.Contains(name, StringComparer.Ordinal);

    private static bool IsNew(Choice choice) => choice.Why is Reason.NewTopic or Reason.NewQuestion;
}

using System.Collections.Frozen;
using System.Collections.Immutable;
using Interview.Data.Learning;
using Interview.Data.Questions;
using Interview.Data.Sessions;
using Interview.Practice.Choosing;
using Interview.Practice.Drawing;
using Interview.Practice.Learning;
using Interview.Questions;
using Interview.Questions.Kinds.SingleChoice;

namespace Interview.Web.Features.Practice;

/// <summary>Chooses what a learner is asked next, and says why.</summary>
public sealed class Coach(
    QuestionBank bank,
    Learners learners,
    AnswerLog log,
    PracticeSessions practice,
    OwnQuestions ownQuestions,
    TimeProvider time)
{
    /// <summary>Stands in the place of the module of a learner's own questions.</summary>
    public static readonly Module Own = new(OwnQuestions.Module, "Your questions");

    /// <summary>Variants that are looked at to find one that the learner has not seen.</summary>
    private const int VariantsToTry = 8;

    /// <summary>So many questions with one answer come before any other kind.</summary>
    private const int SimpleFirst = 5;

    private readonly FrozenDictionary<string, string> _hints = bank.Guides.ToFrozenDictionary(
        guide => guide.Topic, guide => guide.Summary, StringComparer.Ordinal);

    /// <summary>What everyone can be asked, in the order of teaching: by topic, the easiest first.</summary>
    public ImmutableArray<Question> Questions { get; } =
    [
        .. bank.Questions
            .OrderBy(question => bank.Topics.IndexOf(bank.FindTopic(question.Topic)!))
            .ThenBy(question => question.Level),
    ];

    /// <summary>What a learner can be asked: the questions of the bank, and their own.</summary>
    /// <param name="user">The learner, or null before there is one.</param>
    /// <param name="cancel">Stops it.</param>
    public async Task<ImmutableArray<Question>> QuestionsOf(Guid? user, CancellationToken cancel = default) =>
        Questions.AddRange(await ownQuestions.Of(user, cancel));

    /// <summary>How many questions a learner should review now.</summary>
    public async Task<int> DueReviews(
        Guid user, LearnerRecord record, DateTimeOffset now, CancellationToken cancel = default) =>
        (await QuestionsOf(user, cancel))
            .Count(question => record.Skills.GetValueOrDefault(question.Id)?.IsDue(now) == true);

    /// <summary>The slug of the module that a question is practiced with.</summary>
    public static string ModuleOf(Question question) =>
        OwnQuestions.IsOwn(question.Id) ? Own.Slug : question.Topic.Split('/')[0];

    /// <summary>Starts a session with its first question; null where nothing fits the wishes.</summary>
    public async Task<Guid?> Start(Guid user, PracticeWishes wishes, bool asksCertainty)
    {
        var first = await Choose(user, wishes, [], Guid.Empty);
        return first is null ? null : await practice.Start(user, wishes, asksCertainty, first);
    }

    /// <summary>Asks the next question of a session; false where there is nothing more to ask.</summary>
    public async Task<bool> AskNext(Guid user, Session session) =>
        session.Wishes is { } wishes
        && await Choose(user, wishes, [.. session.Items.Select(item => item.Question.Id)], session.Id) is { } next
        && await practice.Ask(user, session, next);

    /// <summary>A sentence that helps without telling the answer, or null.</summary>
    public string? HintFor(Question question) => _hints.GetValueOrDefault(question.Topic);

    /// <summary>Notes that a hint was given; false where the item takes none.</summary>
    public Task<bool> Hint(Guid user, Guid session, int index) => practice.Hint(user, session, index);

    /// <summary>Notes that the answer was shown.</summary>
    public Task<bool> Show(Guid user, Guid session, int index) => practice.Show(user, session, index);

    private async Task<ChosenQuestion?> Choose(
        Guid user, PracticeWishes wishes, IReadOnlyList<string> asked, Guid session)
    {
        var learner = await learners.Read(user);
        var record = learner.Record;
        var hardest = AskedLevels.Hardest(learner.Settings.Level);
        var elsewhere = await practice.OpenElsewhere(user, session);
        var fitting = (await QuestionsOf(user))
            .Where(question => IsAmong(wishes.Modules, ModuleOf(question))
                && IsAmong(wishes.Kinds, question.Kind)
                && !elsewhere.Contains(question.Id)
                && (question.Level <= hardest
                    || record.Skills.ContainsKey(question.Id)
                    || OwnQuestions.IsOwn(question.Id)))
            .ToList();
        var now = time.GetUtcNow();
        var next = new NextQuestion(record, now);
        var isBeginner = record.Skills.Count < SimpleFirst && wishes.Wish != Wish.OnlyDue;
        var simple = isBeginner ? From(fitting.Where(question => question is SingleChoiceQuestion)) : null;
        if ((simple ?? From(fitting)) is not { } choice)
        {
            return null;
        }

        // The bank has so many new questions that the learner's own would wait for months: they take turns.
        if (IsNew(choice) && !(asked is [.., var last] && OwnQuestions.IsOwn(last)))
        {
            choice = From(fitting.Where(own =>
                OwnQuestions.IsOwn(own.Id) && !record.Skills.ContainsKey(own.Id))) ?? choice;
        }

        var question = fitting.First(question => question.Id == choice.Question);
        var isOwn = OwnQuestions.IsOwn(question.Id);
        return new ChosenQuestion(
            question.Draw(await FreshSeed(user, question)),
            isOwn ? Own : bank.FindTopic(question.Topic)!.Module,
            isOwn && IsNew(choice) ? "One of your own questions, new to you." : ReasonWords.Of(choice.Why, bank, now));

        Choice? From(IEnumerable<Question> some) => next.From(
            [.. some.Select(question => new Candidate(question.Id, question.Topic))], wishes.Wish, asked);
    }

    /// <summary>The seed of a variant that the learner has seen least often.</summary>
    private async Task<ulong> FreshSeed(Guid user, Question question)
    {
        if (question.Family is not { } family)
        {
            return 0;
        }

        var seen = (await log.Seeds(user, question.Id)).CountBy(family.IndexOf).ToDictionary();
        var first = (ulong)Random.Shared.NextInt64();
        var seeds = Enumerable.Range(0, VariantsToTry).Select(step => first + (ulong)step);
        return Pool.Draw(seeds, 1, seed => seen.GetValueOrDefault(family.IndexOf(seed)), first)[0];
    }

    private static bool IsAmong(ImmutableArray<string> wished, string name) =>
        wished.IsEmpty || wished.Contains(name, StringComparer.Ordinal);

    private static bool IsNew(Choice choice) => choice.Why is Reason.NewTopic or Reason.NewQuestion;
}

using Interview.Questions;
using Interview.Questions.Kinds;

namespace Interview.Web.Tests.Study.Today;

/// <summary>A test's own standings, by the manual's rules and without the app's.</summary>
/// <param name="listQuestions">Lists the IDs of the questions that a plan can ask on a topic.</param>
internal sealed class AnswerTally(Func<string, IEnumerable<string>> listQuestions)
{
    private readonly Dictionary<string, string> _standings = [with(StringComparer.Ordinal)];
    private readonly Dictionary<string, (double Right, double Asked)> _weights = [with(StringComparer.Ordinal)];
    private readonly List<Entry> _proofs = [];
    private (double Right, double Asked) _overall;

    /// <summary>The answers and decisions that count, oldest first.</summary>
    public List<Entry> Answers { get; } = [];

    /// <summary>How many of the latest answers outside a quiz or an exam were wrong, with second tries.</summary>
    public int MissesInARow { get; private set; }

    private double Overall => (_overall.Right + (5 * 0.6)) / (_overall.Asked + 5);

    public string GetStanding(string topic) => _standings.GetValueOrDefault(topic, "New");

    public bool HasSeen(string id) => Answers.Exists(answer => answer.Id == id);

    public bool WasVisited(string topic) => Answers.Exists(answer => answer.Topic == topic && !answer.IsInTest);

    /// <summary>Gets the least number of days after a topic's last answer until it comes back.</summary>
    public int GetWait(string topic)
    {
        var answers = Answers.FindAll(answer => answer.Topic == topic);
        if (answers.Exists(answer => !answer.IsRight && answer.Day == answers[^1].Day))
        {
            return 1;
        }

        return GetStanding(topic) == "Solid" ? 7 : 2;
    }

    public void Add(DateOnly day, string kind, Question question, bool isRight) => Add(
        new Entry(day, kind, question.Topic, question.Id, isRight, question.Family?.IndexOf(question.Seed) ?? 0),
        QuestionKinds.Get(question).ComputeGuessChance(question));

    public void Add(Entry answer, double luck)
    {
        MissesInARow = answer.IsRight || answer.IsInTest ? 0 : MissesInARow + 1;
        var earlier = Answers.FindLast(other => other.Id == answer.Id && other.Variant == answer.Variant);
        if (earlier?.Day == answer.Day)
        {
            return;
        }

        if (answer.IsRight && (earlier is null || listQuestions(answer.Topic).All(HasSeen)))
        {
            _proofs.Add(answer);
        }

        Answers.Add(answer);
        Weigh(answer, luck, isNew: earlier is null);
        var (right, asked) = _weights[answer.Topic];
        var proofs = _proofs.FindAll(proof => proof.Topic == answer.Topic);
        var isSolid = GetStanding(answer.Topic) == "Solid"
            || (proofs.Count >= 3 && proofs[0].Day < proofs[^1].Day && right + (2.5 * Overall) >= 0.75 * (asked + 2.5));
        var afterRight = isSolid ? "Solid" : "Started";
        _standings[answer.Topic] = answer.IsRight ? afterRight : "Shaky";
    }

    private void Weigh(Entry answer, double luck, bool isNew)
    {
        var topic = _weights.GetValueOrDefault(answer.Topic);
        var weight = answer.IsRight ? (1 - luck) / 0.8 : 1;
        if (isNew)
        {
            _weights[answer.Topic] = Fade(topic, 4);
            _overall = Fade(_overall, 30);
        }
        else if (answer.IsRight && topic.Right < topic.Asked * Overall)
        {
            _weights[answer.Topic] = (topic.Right * 0.75, topic.Asked * 0.75);
        }

        (double, double) Fade((double Right, double Asked) sum, int memory) => (
            (sum.Right * (1 - (weight / memory))) + (answer.IsRight ? weight : 0),
            (sum.Asked * (1 - (weight / memory))) + weight);
    }

    /// <summary>An answer or a decision.</summary>
    /// <param name="Kind">The kind of its row among the scores.</param>
    internal sealed record Entry(DateOnly Day, string Kind, string Topic, string Id, bool IsRight, int Variant = 0)
    {
        public bool IsInTest => Kind is "Quiz" or "Exam";
    }
}

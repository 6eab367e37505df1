using Interview.Playback.Formatting;
using Interview.Practice.Learning;
using Interview.Questions;

namespace Interview.Web.Study.Practice;

/// <summary>How many of a subject's or a topic's questions a learner has answered, correctly or not.</summary>
internal sealed record DoneCount(int Done, int Total)
{
    public double Share => (double)Done / Math.Max(1, Total);

    public string Text => Done == 0 ? Numbers.Pluralize(Total, "question") : $"{Done} of {Total} done";

    public string ShortText => Done == 0 ? $"{Total}" : $"{Done} of {Total}";

    public static DoneCount Of(IEnumerable<Question> questions, IReadOnlyDictionary<string, SkillRecord> skills)
    {
        var all = questions.ToList();
        return new DoneCount(all.Count(question => skills.ContainsKey(question.Id)), all.Count);
    }
}

using System.Collections.Immutable;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Playback.Drawing;
using Interview.Playback.Formatting;
using Interview.Questions;

namespace Interview.Web.Hiring.Sets.Workspace;

/// <summary>Describes a set's rows, given the questions that its team can use.</summary>
internal sealed class SetRowBuilder(QuestionBank bank, Team team, IReadOnlyList<TeamQuestion> teamQuestions)
{
    public SetPartLabels Labels { get; } = new(bank, teamQuestions, team);

    /// <summary>The team's usable questions, and the reserved ones if it gets them.</summary>
    public ImmutableArray<Question> Own { get; } =
        [.. teamQuestions.Where(teamQuestion => teamQuestion.IsUsable).Select(
            teamQuestion => teamQuestion.Question), .. bank.ListReserved(team)];

    public SetCheck Check(SetDefinition set) =>
        SetCheck.Create(set, [.. Own, .. bank.MockQuestions.Where(set.HasFixedQuestion), .. bank.QuestionsWithRetired]);

    public List<SetRow> Build(SetDefinition set, SetCheck check)
    {
        var rows = new List<SetRow>();
        var number = 1;
        foreach (var (sectionIndex, section) in set.Sections.Index())
        {
            foreach (var (index, part) in section.Parts.Index())
            {
                var row = new SetRow(sectionIndex, index, number, part) { Points = part.Points ?? section.Points };
                row = part is DrawnPart draw ? DescribeDraw(row, draw, set) : DescribeQuestion(row);
                var hasFault = check.Faults.Any(fault => fault.Section == sectionIndex && fault.Part == index);
                rows.Add(row with { Problem = hasFault ? DescribeProblem(row) : null });
                number += row.Count;
            }
        }

        return rows;
    }

    public ImmutableArray<Question> ListPool(DrawnPart draw, SetDefinition set)
    {
        var matching = Own.Concat(bank.Questions)
            .Where(question => draw.Matches(question) && !set.HasFixedQuestion(question));
        return [.. draw.GetPool(matching, SnapshotItem.IsAnswerPublic)];
    }

    private SetRow DescribeQuestion(SetRow row)
    {
        if (Labels.FindQuestion(row.Key) is not { } question)
        {
            return row with { Title = Labels.Describe(row.Part) };
        }

        return row with
        {
            Question = question,
            Title = question.Title,
            Detail = SetQuestionLabels.GetKind(question),
            Topic = question.TeamTopic ?? bank.FindTopic(question.Topic)?.Subject.Title ?? question.Topic,
            IsPublic = SnapshotItem.IsAnswerPublic(question),
            Points = row.Part.Points ?? question.Points ?? row.Points,
            Minutes = row.Part.Minutes ?? RowDefaults.EstimateMinutes(question),
        };
    }

    private SetRow DescribeDraw(SetRow row, DrawnPart draw, SetDefinition set)
    {
        var pool = ListPool(draw, set);
        var topic = draw.ReservedPool?.Replace('-', ' ') ?? Labels.GetTopicTitle(draw.Topic);
        return row with
        {
            Pool = pool,
            Title = $"{draw.Count} at random from {topic}",
            Detail = Numbers.Pluralize(pool.Length, "question fits", "questions fit"),
            Topic = Prose.Capitalize(topic),
            IsPublic = pool.Any(SnapshotItem.IsAnswerPublic),
            Minutes = draw.Minutes ?? Math.Round(pool.Select(RowDefaults.EstimateMinutes).DefaultIfEmpty(2).Average()),
        };
    }

    private string DescribeProblem(SetRow row) => teamQuestions.FirstOrDefault(
        teamQuestion => teamQuestion.Question.Id == row.Key) switch
    {
        { State: TeamQuestionState.Retired } => "Retired",
        { IncompleteSource: not null } => "Incomplete",
        { State: TeamQuestionState.InReview } => "Waiting for approval",
        { IsUsable: false } => "Needs approval",
        _ when row.Part is DrawnPart => "Too few questions fit",
        _ when row.Question is null => "Not available",
        _ => "Conflicts with another row",
    };
}

using System.Collections.Immutable;
using Interview.Questions.Rendering;

namespace Interview.Questions.Reading;

/// <summary>Reads a study plan.</summary>
internal static class PlanReader
{
    private const int MaxMinutes = 24 * 60;

    /// <summary>Parses a plan and its references. The result has no plan if the file has errors.</summary>
    /// <param name="slug">The file name without its extension.</param>
    public static ReadPlan Read(string slug, BankFile file)
    {
        var markdown = MarkdownFile.Read(file, MarkdownBody.WithinPage);
        if (markdown is null)
        {
            return new ReadPlan(slug, file, Plan: null, Topics: [], Answers: [], Scenarios: [], Links: []);
        }

        var fields = new Fields(markdown.FrontMatter, file.Faults, ["title", "summary", "weekdays", "days"]);
        var days = fields.Maps("days")
            .Select(map => new Fields(map, file.Faults, ["title", "minutes", "read", "answer", "run", "do"]))
            .ToImmutableArray();
        if (days.IsEmpty)
        {
            file.Faults.Add(fields.LineOf("days"), "The plan has no days.", "Add days: with at least one entry.");
        }

        var plan = new StudyPlan(
            slug,
            fields.Text("title"),
            fields.Text("summary"),
            ReadWeekdays(fields, file.Faults),
            markdown.Body.Render(markdown.Body.Blocks),
            [.. days.Select(day => ReadDay(day, markdown.Body, file.Faults))]);
        return new ReadPlan(
            slug,
            file,
            file.Faults.IsEmpty ? plan : null,
            [.. days.SelectMany(day => day.Texts("read"))],
            [.. days.SelectMany(day => day.Texts("answer"))],
            [.. days.SelectMany(day => day.Texts("run"))],
            [.. markdown.Body.Links]);
    }

    private static ImmutableArray<DayOfWeek> ReadWeekdays(Fields fields, FaultList faults)
    {
        var days = ImmutableArray.CreateBuilder<DayOfWeek>();
        foreach (var text in fields.Texts("weekdays"))
        {
            if (Enum.TryParse<DayOfWeek>(text.Value, ignoreCase: true, out var day) && Enum.IsDefined(day))
            {
                days.Add(day);
            }
            else
            {
                faults.Add(text.Line, $"\"{text.Value}\" isn't a day of the week.", "Write it like monday.");
            }
        }

        return days.Count > 0 ? days.ToImmutable() : [.. Enum.GetValues<DayOfWeek>()];
    }

    private static StudyDay ReadDay(Fields day, MarkdownBody body, FaultList faults) => new(
        day.Text("title"),
        day.Integer("minutes", 1, MaxMinutes),
        [.. day.Texts("read").Select(topic => topic.Value)],
        [.. day.Texts("answer").Select(answer => answer.Value)],
        [.. day.Texts("run").Select(scenario => scenario.Value)],
        ReadTask(day, body, faults));

    private static RichText? ReadTask(Fields day, MarkdownBody body, FaultList faults)
    {
        var markdown = day.OptionalText("do");
        if (string.IsNullOrEmpty(markdown))
        {
            return null;
        }

        return MarkdownFile.Inline(markdown, day.LineOf("do"), body, faults);
    }
}

/// <summary>The result of parsing a study plan file.</summary>
/// <param name="Slug">The file name without its extension.</param>
/// <param name="File">The source file and its errors.</param>
/// <param name="Plan">The plan, or null if the file has errors.</param>
/// <param name="Topics">The topics that it names.</param>
/// <param name="Answers">The questions and quizzes that it names.</param>
/// <param name="Scenarios">The scenarios that it names, with their values.</param>
/// <param name="Links">The links in it.</param>
internal sealed record ReadPlan(
    string Slug,
    BankFile File,
    StudyPlan? Plan,
    ImmutableArray<YamlText> Topics,
    ImmutableArray<YamlText> Answers,
    ImmutableArray<YamlText> Scenarios,
    ImmutableArray<LinkUse> Links);

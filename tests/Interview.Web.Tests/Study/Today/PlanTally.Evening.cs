using AngleSharp.Dom;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Study.Today;

internal sealed partial class PlanTally
{
    /// <summary>Checks Practice, every subject, the day's topics, Progress, and the day's end.</summary>
    public async Task CheckEvening(DateOnly day, int daysLeft)
    {
        var solid = ListSolid();
        var practice = await browser.Page("/practice");
        Assert.Equal(scores.Mistakes.Count, ReadNumber(practice, ".lead a[href$='status=missed']"));
        foreach (var subject in bank.Topics.GroupBy(topic => topic.Subject.Slug, topic => topic.Slug))
        {
            await CheckSubject(subject.Key, [.. subject], practice);
        }

        foreach (var step in _steps.Where(step => step.Day == day).DistinctBy(step => step.Topic))
        {
            await CheckTopic(step.Topic);
        }

        CheckProgress(await browser.Page("/progress?show=topics"), daysLeft);
        CheckDayEnd(await browser.Page("/"), day, ListSolid().Except(solid, StringComparer.Ordinal).Count());
    }

    private static string ReadStanding(IParentNode parent) => parent.Read(".standing");

    private List<string> ListSolid() => [.. _standings.Keys.Where(topic => _standings[topic] == "Solid")];

    private async Task CheckSubject(string subject, List<string> topics, IParentNode practice)
    {
        var page = await browser.Page($"/guides/{subject}");
        var count = topics.Exists(CanExplain) ? $"{FormatExplained(topics)} explained" : $"{topics.Count} topics";
        Assert.Equal(count, practice.Read($"a[href='/guides/{subject}'] .count"));
        Assert.Contains($" {count} ·", $" {page.Read(".lead")}", StringComparison.Ordinal);
        foreach (var topic in topics)
        {
            var row = page.QuerySelector($".topic-row:has([href='/guides/{topic}'])")!;
            _standings[topic] = ReadStanding(row);
            Assert.Contains($"{topic}: {_standings[topic]}", ListStandings(topic).Select(word => $"{topic}: {word}"));
        }
    }

    /// <summary>Lists the words that a topic can have. Which of them it has depends on the estimate.</summary>
    private string[] ListStandings(string topic)
    {
        var answers = _answers.FindAll(answer => answer.Question.Topic == topic);
        if (HasDone(topic, "explain") && !CanExplain(topic))
        {
            return ["Shaky"];
        }

        if (answers.Count == 0)
        {
            return HasDone(topic, "explain") || HasDone(topic, "code") ? ["Started"] : ["New"];
        }

        var canBeSolid = answers.Count(answer => answer.IsCorrect) >= 2
            && (CanExplain(topic) || bank.FindSituations(topic) is null);
        return canBeSolid ? ["Shaky", "Started", "Solid"] : ["Shaky", "Started"];
    }

    private async Task CheckTopic(string topic)
    {
        var page = await browser.Page($"/guides/{topic}");
        var steps = page.QuerySelectorAll(".topic-steps li");
        var done = steps.Where(step => step.HasAttribute("data-done")).Select(step => step.Read("a")).ToList();
        Assert.Equal(_standings[topic], ReadStanding(page.QuerySelector(".topic-header")!));
        Assert.Equal(HasDone(topic, "read"), done.Contains("Read Done"));
        Assert.Equal(HasDone(topic, "break"), done.Contains("Break it Done"));
        Assert.Equal(CanExplain(topic), done.Exists(step => step.StartsWith("Explain", StringComparison.Ordinal)));
        Assert.Equal(CountMistakes(topic), page.QuerySelectorAll("#questions [data-status=Missed]").Length);
        var firstTwo = _answers.Where(answer => answer.Question.Topic == topic)
            .DistinctBy(answer => answer.Question.Id)
            .Where(answer => !answer.IsInExam)
            .Take(2)
            .ToList();
        if (firstTwo.Count == 2)
        {
            Assert.Contains($"Answer {firstTwo.Count(answer => answer.IsCorrect)} of 2 correct", done);
        }

        var subject = await browser.Page($"/guides/{bank.FindTopic(topic)!.Subject.Slug}");
        var marks = subject.QuerySelector($".topic-row:has([href='/guides/{topic}']) .step-marks")!;
        Assert.Equal($"{done.Count} of {steps.Length} steps done", marks.GetAttribute("aria-label"));
    }

    private void CheckProgress(IParentNode page, int daysLeft)
    {
        scores.AssertMatches(page);
        Assert.Equal(daysLeft, ReadNumber(page, "#headline"));
        Assert.Equal(FormatExplained(planTopics), page.Read(".headline .score"));
        Assert.Equal(scores.Mistakes.Count, ReadNumber(page, ".headline a:contains('mistake')"));
        Assert.Equal(
            scores.Takes.Select(take => take.Day).Distinct().OrderDescending().Select(FormatTakes),
            page.QuerySelectorAll("summary[data-kind=Explain]").Select(ReadTakes));
        Assert.Equal(
            _standings.Where(pair => pair.Value != "New").Select(pair => $"/guides/{pair.Key} {pair.Value}").Order(),
            page.QuerySelectorAll(".subject li a").Select(a => $"{a.GetAttribute("href")} {ReadStanding(a)}").Order());
        Assert.All(page.QuerySelectorAll(".subject"), card => Assert.Equal(
            $"{card.QuerySelectorAll("li [data-standing=Solid]").Length} of {card.QuerySelectorAll("li").Length} solid",
            card.Read(".figure")));
        Assert.All(page.QuerySelectorAll(".next-three li:has(small:contains('mistake'))"), next => Assert.Equal(
            CountMistakes(bank.Topics.First(topic => topic.Title == next.Read("b")).Slug), ReadNumber(next, "small")));
    }

    private void CheckDayEnd(IParentNode page, DateOnly day, int newlySolid)
    {
        var rows = scores.Rows.FindAll(row => row.Day == day);
        var tests = rows.FindAll(row => row.Kind is "Exam" or "Mock");
        var lead = tests.Count > 0 ? [tests.MinBy(row => row.Kind, StringComparer.Ordinal)] : rows;
        var score = page.QuerySelector(".day-end .score") is null ? "0 of 0" : page.Read(".day-end .score");
        Assert.Equal($"{lead.Sum(row => row.Correct)} of {lead.Sum(row => row.Total)}", score);
        Assert.Equal(scores.Mistakes.Count, ReadNumber(page, ".day-end a:contains('Review my')"));
        Assert.Equal(newlySolid, ReadNumber(page, ".day-end h2:contains('became solid')"));
        Assert.Equal(0, ReadNumber(page, "header .due"));
        Assert.Equal(
            scores.Takes.Exists(take => take.Day == day) ? [FormatTakes(day)] : [],
            page.QuerySelectorAll(".day-end li:contains('Explain')").Select(ReadTakes));
    }

    private static string ReadTakes(IElement row) => $"{row.Read(".figure")}, {row.Read(".own-account b")} said";

    private string FormatTakes(DateOnly day)
    {
        var takes = scores.Takes.FindAll(take => take.Day == day);
        return $"{takes.Count(take => take.Held)} of {takes.Count} held, "
            + $"{takes.Sum(take => take.Said)} of {takes.Sum(take => take.Points)} said";
    }
}

using Interview.Practice.Planning;
using Interview.Web.Study.Today;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Today;

public sealed class PlanFormTests(AppWithClock app) : PlanTest(app)
{
    private const string Form = ".interview-form";

    [Fact]
    public async Task A_refused_plan_stays_open_with_everything_that_was_chosen()
    {
        await Start(10);

        using var response = await Browser.Submit(
            Plan,
            Form,
            [
                ("date", "2020-01-01"), ("round", "Design"), ("level", "Mid"), ("minutes", "120"),
                ("week", "Monday"), ("week", "Friday"),
            ]);

        var page = await response.Page();
        Assert.Contains("from tomorrow on", page.Read($"{Form} [role=alert]"), StringComparison.Ordinal);
        Assert.Null(page.QuerySelector($"details:not([open]) {Form}"));
        Assert.Equal(
            ["2020-01-01", "Design", "Mid", "120", "Monday", "Friday"],
            page.QuerySelectorAll($"{Form} :is([name=date], [selected], [checked])")
                .Select(field => field.GetAttribute("value")));
    }

    [Fact]
    public async Task A_plan_changes_only_in_the_fields_that_were_touched()
    {
        var student = await Start(10, ("minutes", "90"), ("week", "Monday"), ("week", "Friday"));
        var shown = (await Browser.Page(Plan)).QuerySelector("[name=_shown]")!.GetAttribute("value")!;
        await Start(20, ("minutes", "90"), ("week", "Tuesday"), ("week", "Sunday"));

        await Start(10, ("_shown", shown), ("minutes", "45"), ("week", "Monday"), ("week", "Friday"));

        var day = await App.Services.GetRequiredService<DayReader>()
            .Load(student.User, TestContext.Current.CancellationToken);
        Assert.Equal(
            (App.Today.AddDays(20), Weekdays.Tuesday | Weekdays.Sunday, 45),
            (day!.Interview, day.Plan!.Dates.Week, day.Goal.Minutes));
    }

    [Fact]
    public async Task A_further_interview_that_is_refused_keeps_its_date()
    {
        await Start(10);

        using var response = await Browser.SubmitEarlierForm(Plan, "dates", ("date", In(400)));

        var page = await response.Page();
        Assert.Contains("within a year", page.Read("main [role=alert]"), StringComparison.Ordinal);
        Assert.Equal(In(400), page.QuerySelector("#further")!.GetAttribute("value"));
    }
}

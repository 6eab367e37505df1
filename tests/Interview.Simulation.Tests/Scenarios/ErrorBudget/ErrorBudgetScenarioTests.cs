using System.Globalization;
using Interview.Simulation.Scenarios;

namespace Interview.Simulation.Tests.Scenarios.ErrorBudget;

public sealed class ErrorBudgetScenarioTests
{
    private const string Id = "error-budget";

    [Theory]
    [InlineData("99", "432")]
    [InlineData("99.9", "43.2")]
    [InlineData("99.95", "21.6")]
    [InlineData("99.99", "4.32")]
    [InlineData("99.999", "0.432")]
    public void A_month_allows_so_many_minutes(string objective, string minutes) =>
        Ran.Says(minutes, Id, $"objective={objective}", "budget");

    [Theory]
    [InlineData("objective=99.5&window=7", "50.4")]
    [InlineData("objective=99.9&window=90", "129.6")]
    [InlineData("objective=99.99&window=28", "4.032")]
    public void Other_windows_allow_other_minutes(string query, string minutes) =>
        Ran.Says(minutes, Id, query, "budget");

    [Theory]
    [InlineData(2, "99.8001 %")]
    [InlineData(5, "99.5010 %")]
    [InlineData(10, "99.0045 %")]
    public void Dependencies_in_series_multiply(int dependencies, string available) =>
        Ran.Says(available, Id, $"available=99.9&dependencies={dependencies}", "series");

    [Fact]
    public void Two_copies_at_99_percent_give_four_nines() =>
        Ran.Says("99.99 %", Id, "available=99&copies=2&dependencies=1", "one-dependency");

    [Fact]
    public void A_burn_rate_of_14_4_uses_2_percent_in_an_hour_and_empties_the_budget_in_50()
    {
        const string Incident = "objective=99.9&window=30&incident=60&errors=1.44";

        Ran.Says("14.4", Id, Incident, "burn-rate");
        Ran.Says("2 %", Id, Incident, "used-share");
        Ran.Says("50", Id, Incident, "hours-to-empty");
        Assert.Equal("never", Ran.Fact(Id, "errors=0", "hours-to-empty"));
    }

    [Theory]
    [InlineData("incident=43", true)]
    [InlineData("incident=44", false)]
    [InlineData("incident=432&errors=10", true)]
    [InlineData("incident=433&errors=10", false)]
    public void An_incident_uses_its_length_times_its_share_of_errors(string query, bool fits) =>
        Assert.Equal(fits, Ran.Holds(Id, $"available=100&{query}", "incident-fits"));

    // A dependency at 99.9% uses all of the 43.2 minutes, so that nothing is left for an incident.
    [Theory]
    [InlineData("dependencies=1", "43.2", "-30", false)]
    [InlineData("dependencies=1&incident=0", "43.2", "0", true)]
    [InlineData("dependencies=1&available=99.99", "4.32", "8.88", true)]
    [InlineData("dependencies=1&available=99.99&incident=39", "4.32", "-0.12", false)]
    public void Incidents_and_dependencies_share_one_budget(string query, string dependencies, string left, bool fits)
    {
        Ran.Says(dependencies, Id, query, "used-by-dependencies");
        Assert.Equal(double.Parse(left, CultureInfo.InvariantCulture), Left(Ran.Value(Id, query, "left")), 1e-9);
        Assert.Equal(fits, Ran.Holds(Id, query, "incident-fits"));
        Ran.Check(Ran.Scenario(Id, query));
    }

    [Theory]
    [InlineData("dependencies=1", true)]
    [InlineData("dependencies=2", false)]
    [InlineData("dependencies=5&copies=2", true)]
    public void Dependencies_fit_while_they_are_up_as_often_as_the_objective(string query, bool fit) =>
        Assert.Equal(fit, Ran.Holds(Id, query, "dependencies-fit"));

    [Fact]
    public void The_budget_is_empty_where_the_incident_has_used_it()
    {
        var lines = Ran.Lines(Id, "incident=60&available=100");

        Assert.Equal(
            [
                "service local: 30 13.2 {budget = 13.2}",
                "service violation",
                "service local: 45 0 {budget = 0}",
            ],
            lines.SkipWhile(line => !line.Contains("30 13.2", StringComparison.Ordinal)).Take(3));
    }

    [Fact]
    public void The_verdicts_give_their_reasons_in_numbers() => Assert.Equal(
        [
            "99.9% allows 43.2 minutes in 30 days. The incident uses 30 minutes, and the dependencies use 215.6.",
            "All 5 dependencies are up 99.5% of the time, less than the objective of 99.9%.",
        ],
        Ran.Scenario(Id, "").Verdicts.Select(verdict => verdict.Reason));

    [Theory]
    [InlineData(1, "service receive from users: D1")]
    [InlineData(5, "service receive from users: D1 D5")]
    [InlineData(20, "service receive from users: 20 D1 D6")]
    public void The_run_names_the_dependencies(int dependencies, string text) =>
        Assert.Equal(text, Ran.Lines(Id, $"dependencies={dependencies}")[1]);

    private static double Left(FactValue left) =>
        left is WholeValue whole ? whole.Number : ((DecimalValue)left).Number;
}

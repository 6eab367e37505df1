using System.Globalization;
using Interview.Simulation.Races;
using Interview.Simulation.Scenarios;

namespace Interview.Conformance.Tests.Races.Typed;

/// <summary>PostgreSQL runs separately written SQL in every order, to check the scenarios' facts.</summary>
public sealed class ScenarioFactTests(Terminals terminals, ITestOutputHelper output) : IClassFixture<Terminals>
{
    private const string Setup = """
        CREATE TABLE totals (id int PRIMARY KEY, total int);
        INSERT INTO totals VALUES (1, 0);
        CREATE TABLE tickets (id int PRIMARY KEY, qty int);
        INSERT INTO tickets VALUES (1, 1);
        CREATE TABLE doctors (id int PRIMARY KEY, on_call int);
        INSERT INTO doctors VALUES (1, 1), (2, 1);
        CREATE TABLE processed (id int PRIMARY KEY);
        counter finished
        """;

    private const string RepeatableRead = "BEGIN ISOLATION LEVEL REPEATABLE READ;\n";
    private const string Serializable = "BEGIN ISOLATION LEVEL SERIALIZABLE;\n";
    private const string Commit = "\nCOMMIT;";
    private const string Add = "UPDATE totals SET total = total + 1;";
    private const string ReadThenWrite = "SELECT total FROM totals;\nUPDATE totals SET total = :total + 1;";
    private const string CheckThenBuy = "SELECT qty FROM tickets;\nif :qty > 0\n  UPDATE tickets SET qty = qty - 1;";
    private const string GuardedBuy = "UPDATE tickets SET qty = qty - 1 WHERE qty > 0;";
    private const string SignOff =
        "SELECT sum(on_call) FROM doctors;\nif :sum > 1\n  UPDATE doctors SET on_call = 0 WHERE id = $id;";

    private const string Check = "SELECT count(*) FROM processed;\nif :count = 0\n";
    private const string Mark = "INSERT INTO processed VALUES (1) ON CONFLICT DO NOTHING;";
    private const string Aborted = "2 - finished";
    private const string OnCall = "on_call_1 + on_call_2";

    [Theory]
    [InlineData("lost-update?clients=3", "lowest", "total", 3, ReadThenWrite)]
    [InlineData("lost-update?style=atomic-increment&clients=3", "lowest", "total", 3, Add)]
    [InlineData("lost-update?isolation=repeatable-read", "lowest", "total", 2, RepeatableRead + ReadThenWrite + Commit)]
    [InlineData(
        "lost-update?style=atomic-increment&isolation=repeatable-read", "lowest", "total", 2,
        RepeatableRead + Add + Commit)]
    [InlineData("write-skew?level=snapshot", "fewest-on-call", OnCall, 2, RepeatableRead + SignOff + Commit)]
    [InlineData("write-skew?level=serializable", "fewest-on-call", OnCall, 2, Serializable + SignOff + Commit)]
    [InlineData("last-item?buyers=3", "lowest-stock", "qty", 3, CheckThenBuy)]
    public async Task The_lowest_value_is_the_servers(
        string link, string fact, string value, int clients, string sql) =>
        Assert.Equal((await ListValues(value, clients, sql)).Min(), GetFact(link, fact));

    [Theory]
    [InlineData("lost-update?clients=3", "most-lost", "finished - total", 3, ReadThenWrite)]
    [InlineData(
        "lost-update?isolation=read-committed", "most-lost", "finished - total", 2,
        "BEGIN;\n" + ReadThenWrite + Commit)]
    [InlineData(
        "lost-update?isolation=repeatable-read", "most-lost", "finished - total", 2,
        RepeatableRead + ReadThenWrite + Commit)]
    [InlineData(
        "lost-update?style=atomic-increment&isolation=read-committed", "most-aborted", Aborted, 2,
        "BEGIN;\n" + Add + Commit)]
    [InlineData(
        "lost-update?style=atomic-increment&isolation=repeatable-read", "most-aborted", Aborted, 2,
        RepeatableRead + Add + Commit)]
    [InlineData(
        "lost-update?style=atomic-increment&isolation=serializable", "most-aborted", Aborted, 2,
        Serializable + Add + Commit)]
    [InlineData("last-item?buyers=3", "most-sold", "1 - qty", 3, CheckThenBuy)]
    [InlineData("last-item?buyers=3&style=guarded-update", "most-sold", "1 - qty", 3, GuardedBuy)]
    [InlineData("last-item?isolation=read-committed", "most-sold", "1 - qty", 2, "BEGIN;\n" + CheckThenBuy + Commit)]
    [InlineData(
        "last-item?isolation=repeatable-read", "most-sold", "1 - qty", 2, RepeatableRead + CheckThenBuy + Commit)]
    [InlineData(
        "last-item?style=guarded-update&isolation=repeatable-read", "most-aborted", Aborted, 2,
        RepeatableRead + GuardedBuy + Commit)]
    [InlineData("write-skew?level=snapshot", "most-aborted", Aborted, 2, RepeatableRead + SignOff + Commit)]
    [InlineData("write-skew?level=serializable", "most-aborted", Aborted, 2, Serializable + SignOff + Commit)]
    [InlineData(
        "duplicate-delivery?consumer=check-effect-mark", "most-effects", "total", 2, $"{Check}  {Add}\n  {Mark}")]
    [InlineData(
        "duplicate-delivery?consumer=insert-first", "most-effects", "total", 2,
        $"BEGIN;\n{Mark}\nif :rowcount = 1\n  {Add}{Commit}")]
    public async Task The_highest_value_is_the_servers(
        string link, string fact, string value, int clients, string sql) =>
        Assert.Equal((await ListValues(value, clients, sql)).Max(), GetFact(link, fact));

    private static int GetFact(string link, string fact)
    {
        var parts = link.Split('?');
        var scenario = ScenarioCatalog.Find(parts[0])!;
        return ((WholeValue)scenario.Run(Settings.Read(scenario, parts[1]).Settings, seed: 1).Find(fact)!.Value).Number;
    }

    /// <summary>Lists what an expression can end at. A client counts as finished unless it gets an error.</summary>
    private async Task<List<int>> ListValues(string expression, int clients, string sql)
    {
        var threads = Enumerable.Range(1, clients).Select(id =>
            $"\nthread T{id}\n{sql.Replace("$id", $"{id}", StringComparison.Ordinal)}\ncount finished");
        var text = $"{Setup.ReplaceLineEndings("\n")}\npromise {expression} = 0{string.Concat(threads)}";
        var real = new RealRace(text, await terminals.GetSql(ScriptStep.Psql), await terminals.GetRedis());
        var values = (await real.ListEndings()).Select(ending => int.Parse(ending.Value, CultureInfo.InvariantCulture));
        output.WriteLine($"{expression} ends at {string.Join(" or ", values.Order())}.");
        return [.. values];
    }
}

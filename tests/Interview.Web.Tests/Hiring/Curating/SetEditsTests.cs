using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Sets;
using Interview.Questions;
using Interview.Web.Hiring.Sets.Files;
using Interview.Web.Hiring.Sets.Workspace;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring.Curating;

[Collection(nameof(SharedSmallApps))]
public sealed class SetEditsTests(SmallApp app)
{
    private static readonly SetDefinition Released = Parse("""
        ## Quick
        10 minutes, 1 point each
        - a/one
        - Draw 2: replication, level 1 to 5
        ## Long
        25 minutes, 4 points each
        - a/two
        - a/three
        """);

    private SetRowBuilder Builder => new(
        app.Services.GetRequiredService<QuestionBank>(), new Team(Guid.Empty, "", TeamRole.Owner, []), []);

    [Fact]
    public void Rearranging_a_released_set_keeps_its_time_limit_and_each_rows_points()
    {
        var random = new Random(106);
        var set = Released;
        for (var step = 0; step < 200; step++)
        {
            var rows = ListRows(set);
            var row = rows[random.Next(rows.Count)];
            var (section, index) = set.FindNeighbor(row, random.GetItems([-1, 1], 1)[0]);
            set = random.Next(6) switch
            {
                0 => set.AddSection(),
                1 => set.StartSectionAt(row),
                2 when row.Section > 0 => set.MoveSectionUp(row.Section),
                3 when set.Sections.Length > 1 => set.RemoveHeading(row.Section, rows),
                _ => set.Move(row, section, index),
            };

            Assert.Equal(35, set.Minutes);
            Assert.Equal([1, 4, 4, 1], ListRows(set).OrderBy(GetKey, StringComparer.Ordinal).Select(GetPoints));
        }

        static string GetKey(SetRow row) => row.Key;
        static double GetPoints(SetRow row) => row.Points;
    }

    [Fact]
    public void A_released_draw_still_falls_back_on_public_questions() => Assert.True(ListRows(Released)[1].IsPublic);

    [Fact]
    public void Rows_keep_their_points_minutes_and_topics_in_a_file()
    {
        var set = Parse("""
            ## All
            30 minutes, 1 point each
            - a/one; 2.5 points; 1 minute
            - Draw 2 of ours: Cards, wallets; refunds, level 1 to 5, open; 3 points
            """);

        var again = SetMarkdownParser.Parse(new SetMarkdown(null, "Set", set).Serialize(Builder.Labels)).Set!.Set;

        Assert.Equal<SetPart>(
            [
                new FixedPart("a/one") { Points = 2.5, Minutes = 1 },
                new DrawnPart(2, "Cards, wallets; refunds", 1, 5, "open") { UsesTeamPool = true, Points = 3 },
            ],
            again.Sections[0].Parts);
    }

    [Fact]
    public void Keeping_apart_joins_groups_because_a_question_can_be_in_only_one()
    {
        var set = Released.KeepApart(["a", "b"]).KeepApart(["c", "d"]).KeepApart(["b", "c"]).StopKeepingApart("a");

        Assert.Equal("b c d", string.Join(' ', Assert.Single(set.Apart)));
    }

    private static SetDefinition Parse(string sections) => SetMarkdownParser.Parse($"# Set\n{sections}").Set!.Set;

    private List<SetRow> ListRows(SetDefinition set) => Builder.Build(set, Builder.Check(set));
}

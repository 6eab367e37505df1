using Interview.Architecture.Tests;
using Interview.Mocks.Designs;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Tests.Designs;

public sealed class DrawnDesignTests
{
    [Fact]
    public void A_new_box_is_confirmed_without_losing_earlier_corrections()
    {
        var board = new SampleBoard("Client>Auth>API>MySQL");
        board.Confirm();
        board.Fields["kind.Auth"] = "Balancer";
        board.Fields["path.redirect"] = "Client API";
        board.Fields["shards.MySQL"] = "4";

        board.Chains += " API>Redis";

        Assert.Equal(SetupStep.Kinds, board.Read().NextStep);
        var design = board.Confirm().Model.Design;
        Assert.Equal(["Client", "API", "Redis", "MySQL"], design.Paths["redirect"]);
        Assert.Equal((BoxKind.Balancer, 4), (design.Find("Auth")!.Kind, design.Find("MySQL")!.Shards));
    }

    [Fact]
    public void A_flow_that_was_not_drawn_gets_a_path_once_it_has_a_store()
    {
        var board = new SampleBoard("Client>API");
        board.Confirm();

        board.Chains += ">MySQL";

        Assert.Equal(["Client", "API", "MySQL"], board.Confirm().Model.Design.Paths["create"]);
    }

    [Fact]
    public void Work_that_follows_a_request_is_proposed_to_go_through_the_queue() => Assert.Equal(
        ["API", "Kafka", "Worker", "Click-DB"],
        new SampleBoard("User>API>Link-DB API>Click-DB API>Kafka>Worker>Click-DB").Read().Model.Design.Paths["count"]);

    [Fact]
    public void Deleting_a_box_on_no_path_needs_no_confirmation()
    {
        var board = new SampleBoard("Client>API>MySQL Billing");
        board.Confirm();

        board.Chains = "Client>API>MySQL";

        Assert.True(board.Read().IsConfirmed);
    }

    [Fact]
    public void Numbered_servers_and_a_replica_are_proposed_as_groups()
    {
        var design = new SampleBoard("Client>Server-1>MySQL>Replica Client>Server-2>MySQL").Read().Model.Design;

        Assert.Equal(("Server-1", "MySQL"), (design.Find("Server-2")!.SameAs, design.Find("Replica")!.SameAs));
    }

    [Theory]
    [InlineData("a>b>c>a")]
    [InlineData("Client Server")]
    public void A_drawing_without_a_store_is_not_judged(string chains) => Assert.Equal(
        "“Create a link” isn't drawn, so I didn't judge it.",
        DesignText.Summarize(new SampleBoard(chains).Confirm().Model).Sentence);

    [Fact]
    [Trait("Category", "Sampled")]
    public void Any_drawing_with_any_groups_gets_a_sentence_and_a_picture()
    {
        string[] names = ["Client", "API", "Worker", "Redis", "MySQL", "Replica", "Kafka", "S3", "CDN", "x"];
        var random = new Random(72);
        for (var trial = 0; trial < Sweep.Count(100); trial++)
        {
            var board = new SampleBoard($"{string.Join('>', random.GetItems(names, random.Next(1, 15)))} {Pick()}");
            board.Confirm();
            for (var edit = 0; edit < 4; edit++)
            {
                board.Fields[$"kind.{Pick()}"] = DrawnDesign.GroupPrefix + Pick();
                board.Fields[$"copies.{Pick()}"] = $"{random.Next(-1, 3)}";
                board.Fields["home.count"] = Pick();
            }

            var model = board.Confirm().Model;
            var widget = new DesignWidget(model.Workload, ShippedContent.Bank.Capacities, _ => model.Design);

            var frame = widget.CreateFrame("down=machine");
            Assert.EndsWith(".", Assert.Single(frame.Sentence).Text, StringComparison.Ordinal);
            Assert.DoesNotMatch("NaN|Infinity|∞", $"{frame.Formula[0].Text}{frame.Picture}");
            Assert.Contains("narrow", DesignLayout.ToJson(model), StringComparison.Ordinal);
        }

        string Pick() => names[random.Next(names.Length)];
    }
}

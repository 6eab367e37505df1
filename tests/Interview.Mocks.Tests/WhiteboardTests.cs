using Interview.Mocks.Whiteboards;

namespace Interview.Mocks.Tests;

public sealed class WhiteboardTests
{
    [Theory]
    [InlineData("")]
    [InlineData("null")]
    [InlineData("[]")]
    [InlineData("""{"boxes":[{"x":"left"}]}""")]
    [InlineData("""{"boxes":[null],"texts":null}""")]
    public void A_malformed_drawing_draws_nothing(string drawing) => Assert.Null(Whiteboard.Parse(drawing).Area);

    [Fact]
    public void An_arrow_leads_from_border_to_border()
    {
        var board = Whiteboard.Parse("""
            {
              "boxes": [
                { "id": "b1", "x": 0, "y": 0, "w": 100, "h": 40, "text": "Browser" },
                { "id": "b2", "x": 200, "y": 0, "w": 100, "h": 40, "text": "Link service" }
              ],
              "arrows": [{ "from": "b1", "to": "b2", "text": "GET" }, { "from": "b1", "to": "b3" }]
            }
            """);

        Assert.StartsWith("M100 20L200 20M", Assert.Single(board.Arrows).Draw().Path, StringComparison.Ordinal);
        Assert.Equal("Whiteboard: Browser, Link service. Arrows: Browser to Link service", board.Summary);
    }

    [Fact]
    public void A_box_has_a_known_shape_or_none()
    {
        var board = Whiteboard.Parse("""
            {
              "boxes": [
                { "id": "b1", "x": 0, "y": 0, "w": 132, "h": 66, "text": "Links", "shape": "database" },
                { "id": "b2", "x": 200, "y": 0, "w": 132, "h": 66, "text": "API", "shape": "star" },
                { "id": "b3", "x": 400, "y": 0, "w": 132, "h": 66, "text": "Client" }
              ]
            }
            """);

        Assert.Equal(["database", null, null], board.Boxes.Select(box => box.Shape));
        Assert.Equal("Whiteboard: Links (database), API, Client", board.Summary);
    }

    [Fact]
    public void A_label_breaks_at_spaces_to_fit_its_box()
    {
        var board = Whiteboard.Parse(
            """{"boxes":[{"id":"b1","x":0,"y":0,"w":130,"h":80,"text":"Conversation owner\nnumbers"}]}""");

        Assert.Equal(["Conversation", "owner", "numbers"], board.Boxes[0].Lines.Select(line => line.Text));
    }

    [Theory]
    [InlineData("Ride service - matches drivers and riders", "Service")]
    [InlineData("Order service\nwrites to the DB", "Service")]
    [InlineData("Cache for users", "Cache")]
    [InlineData("Redis server", "Cache")]
    [InlineData("Comments (MongoDB)", "Database")]
    [InlineData("Payment Gateway", "ThirdParty")]
    [InlineData("Log aggregator", "Service")]
    [InlineData("LoadBalancer", "Balancer")]
    [InlineData("OrdersDb", "Database")]
    [InlineData("Kakfa", "Queue")]
    [InlineData("HDFS", "Files")]
    [InlineData("Client 2", "Client")]
    [InlineData("Web Sockets", "Unknown")]
    [InlineData("Cache warmer", "Unknown")]
    [InlineData("Scanner", "Unknown")]
    [InlineData("DNS Resolver", "Unknown")]
    public void The_name_of_a_box_decides_its_kind(string label, string kind)
    {
        var played = new PlayedMock();
        played.Draw(label);

        Assert.Equal(kind, $"{BoardLabelClassifier.Classify(played.MockState.Board.Boxes[0])}");
    }
}

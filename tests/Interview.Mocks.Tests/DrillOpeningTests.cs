using System.Text.Json;
using Interview.Architecture.Tests;
using Interview.Mocks.Runs;
using Interview.Playback.Stage;

namespace Interview.Mocks.Tests;

/// <summary>A drill shows its setup while it asks for a prediction, so that data can't have the run.</summary>
public sealed class DrillOpeningTests
{
    [Fact]
    public void The_setup_of_a_quorum_has_no_result_and_no_later_request() =>
        Assert.All(ListOpenings("quorum"), picture =>
            Assert.DoesNotMatch("\"result\"|\"readAt\"|\"writtenAt\":[1-9]", picture.GetRawText()));

    [Fact]
    public void The_setup_of_a_ring_does_not_say_where_keys_move() =>
        Assert.All(ListOpenings("ring"), picture =>
            Assert.All(
                picture.GetProperty("keys").EnumerateArray().Concat(picture.GetProperty("servers").EnumerateArray()),
                item => Assert.Equal(item.GetProperty("before").GetDouble(), item.GetProperty("after").GetDouble())));

    [Fact]
    public void The_setup_of_moving_requests_has_one_steady_phase() =>
        Assert.All(ListOpenings("requests"), picture =>
        {
            var server = Assert.Single(picture.GetProperty("phases").EnumerateArray()).GetProperty("server");
            Assert.Equal(server.GetProperty("start").GetDouble(), server.GetProperty("end").GetDouble());
        });

    private static List<JsonElement> ListOpenings(string kind)
    {
        var bank = ShippedContent.Bank;
        var widgets = new RunWidgetFactory(bank, new SituationRunCache());
        var pictures = (
            from mock in bank.Mocks
            from drill in bank.Scripts.GetScript(mock).Drills
            from prediction in drill.Predictions
            let opening = widgets.CreateOpening(prediction.Run, drill)
            where opening?.Frame.Picture.GetProperty("kind").GetString() == kind
            select opening.Frame.Picture).ToList();
        Assert.NotEmpty(pictures);
        return pictures;
    }
}

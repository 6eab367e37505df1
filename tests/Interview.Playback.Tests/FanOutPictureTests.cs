using static Interview.Playback.Tests.WidgetFrameTests;

namespace Interview.Playback.Tests;

public sealed class FanOutPictureTests
{
    [Theory]
    [InlineData("slow=10&width=3&spare=0", 1)]
    [InlineData("slow=10&width=3&spare=1", 2)]
    [InlineData("slow=10&width=6&spare=2", 3)]
    public void A_slow_request_has_one_more_slow_call_than_spares(string query, int slowCalls)
    {
        var picture = CreateFrame(CreateWidget("fan-out"), query).Picture;

        var labels = picture.GetProperty("bars").EnumerateArray().Select(bar => bar.GetProperty("text").GetString());

        Assert.Equal(slowCalls, labels.Count(label => label == "slow"));
    }
}

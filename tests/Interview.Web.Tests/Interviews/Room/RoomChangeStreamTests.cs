using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Interview.Web.Tests.Interviews.Room;

public sealed class RoomChangeStreamTests
{
    [Fact]
    public async Task Stopping_the_server_ends_the_stream_without_an_error()
    {
        await using var app = new App();
        var browser = app.CreateClient();
        using var room = await OpenRoom.Follow(browser, await browser.StartMock());

        app.Services.GetRequiredService<IHostApplicationLifetime>().StopApplication();

        Assert.False(await room.WaitForChange());
    }
}

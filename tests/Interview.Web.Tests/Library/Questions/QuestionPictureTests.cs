using System.Net;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Library.Questions;

public sealed class QuestionPictureTests(QuestionPictureTests.AppWithPicture app)
    : IClassFixture<QuestionPictureTests.AppWithPicture>
{
    private readonly HttpClient _browser = app.CreateClient();

    [Fact]
    public async Task A_picture_beside_a_question_is_served_as_one()
    {
        using var answer = await Get("/pictures/replication/ring.png");

        Assert.Equal("image/png", answer.Content.Headers.ContentType?.MediaType);
        Assert.Equal("a picture", await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken));
    }

    [Theory]
    [InlineData("/pictures/replication/none.png")]
    [InlineData("/pictures/replication/overlap.md")]
    [InlineData("/pictures/%2e%2e/topics.yaml")]
    public async Task No_other_file_of_the_bank_is_served(string address)
    {
        using var answer = await Get(address);

        Assert.Equal(HttpStatusCode.NotFound, answer.StatusCode);
    }

    private Task<HttpResponseMessage> Get(string address) =>
        _browser.GetAsync(new Uri(address, UriKind.Relative), TestContext.Current.CancellationToken);

    /// <summary>The small bank with a picture.</summary>
    public sealed class AppWithPicture : SmallApp
    {
        public AppWithPicture()
        {
            Bank.Write("questions/replication/ring.png", "a picture");
        }
    }
}

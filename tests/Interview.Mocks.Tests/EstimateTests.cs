using Interview.Mocks.Listening;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Tests;

public sealed class EstimateTests
{
    [Theory]
    [InlineData("hotel-booking", "bookings", "Reservations per second: 400k / 10^5 = ~4")]
    [InlineData("hotel-booking", "bookings", "400,000 / 86,400 = 4.6")]
    [InlineData("url-shortener", "redirects", "read_qps = write_qps * 60 = 4.2K")]
    [InlineData("url-shortener", "redirects", "70 writes a second, and about 4,200 clicks")]
    [InlineData("url-shortener", "redirects", "Reads are 400/s. Sorry, 4,000/s.")]
    [InlineData("url-shortener", "redirects", "70 writes/s 4200 reads/s")]
    [InlineData("url-shortener", "redirects", "Reads: 4k/s. That's 400 reads/s per server, or 100 reads/s per core.")]
    [InlineData("url-shortener", "storage", "Storage in TB: 11")]
    [InlineData("url-shortener", "redirects", "With reads to writes at 50:1, about 3,500 reads/s")]
    [InlineData("food-delivery", "open orders", "175 a second × 2,400 s = 420,000")]
    [InlineData("metrics-platform", "samples", "about 5mil samples/sec")]
    [InlineData("api-gateway", "requests in flight", "in flight = 140K/s * 100 ms = 14K")]
    [InlineData("region-migration", "first copy", "copy = 20 TB / 62.5 MB/s = 3.7 days")]
    [InlineData("file-sync", "uploads", "uploads = 500M * 500 KB / day = 2.9 GB/s")]
    public void A_correct_estimate_is_found(string mock, string number, string text) =>
        Assert.True(IsFound(mock, number, text));

    [Theory]
    [InlineData("url-shortener", "redirects", "70 reads a second and 4,200 writes a second")]
    [InlineData("url-shortener", "redirects", "4,200 reads a day")]
    [InlineData("url-shortener", "redirects", "Reads per hour = 4,200")]
    [InlineData("url-shortener", "redirects", "Reads take 5,000 KB/s")]
    [InlineData("url-shortener", "redirects", "1/s, 10/s, 100/s, 1k/s, 10k/s, 100k/s")]
    [InlineData("hotel-booking", "bookings", "A booking has 5 nights.")]
    [InlineData("hotel-booking", "bookings", "Bookings per second = 400k / 24 / 60 = 278")]
    [InlineData("food-delivery", "open orders", "We take 300,000 orders a day.")]
    [InlineData("file-sync", "uploads", "We upload 250 TB a year.")]
    public void A_wrong_or_unrelated_number_is_not_found(string mock, string number, string text) =>
        Assert.False(IsFound(mock, number, text));

    [Fact]
    [Trait("Category", "Sampled")]
    public void The_model_sentence_of_each_estimate_is_correct() =>
        Assert.All(Sweep.Sample(PlayedMock.Bank.Mocks), mock =>
        {
            foreach (var point in PlayedMock.Bank.Scripts.GetScript(mock).Points.Where(
                point => !point.Numbers.IsEmpty))
            {
                Assert.All(point.Numbers, number => Assert.True(IsFound(mock.Slug, number.Of, point.Model!)));
            }
        });

    private static bool IsFound(string mock, string name, string text)
    {
        var state = new PlayedMock(mock).MockState;
        var number = state.Script.Numbers.Single(number => number.Of == name);
        var point = new RubricPoint(Stage: 1, Number: 0, Text: "") { Numbers = [number] };
        return new AnswerListener(state.Bank, text).Detects(state.Mock, point);
    }
}

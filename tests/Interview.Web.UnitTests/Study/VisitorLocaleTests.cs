using System.Globalization;
using Interview.Playback.Formatting;
using Interview.Questions.Tests;
using Interview.Web.Library.Answering;
using Interview.Web.Shared.Controls;

namespace Interview.Web.UnitTests.Study;

public sealed class VisitorLocaleTests : IDisposable
{
    private readonly CultureInfo _before = CultureInfo.CurrentUICulture;

    public void Dispose() => Read("", zone: null, _before);

    [Theory]
    [InlineData("de-DE", "0,5", "1.234,5")]
    [InlineData("en-US", "0.5", "1,234.5")]
    public void Numbers_have_the_signs_of_the_reader(string language, string half, string large)
    {
        Read(language);

        Assert.Equal(half, Numbers.Format(0.5));
        Assert.Equal(large, Numbers.Format(1234.5, "#,0.#"));
    }

    [Theory]
    [InlineData("de-DE", "17 Dec 2026, 14:05", "14:05:09")]
    [InlineData("en-US", "Dec 17, 2026, 2:05 PM", "2:05:09 PM")]
    [InlineData("en-GB", "17 Dec 2026, 14:05", "14:05:09")]
    [InlineData("", "17 Dec 2026, 14:05", "14:05:09")]
    [InlineData("th-TH", "17 Dec 2026, 14:05", "14:05:09")]
    public void Dates_have_english_months_in_the_order_and_with_the_clock_of_the_reader(
        string language, string moment, string second)
    {
        Read(language, "Europe/Berlin");
        var time = new DateTimeOffset(2026, 12, 17, 13, 5, 9, TimeSpan.Zero);

        Assert.Equal(moment, TimeText.FormatDateTime(time));
        Assert.Equal(second, TimeText.FormatTimeWithSeconds(time));
    }

    [Theory]
    [InlineData("Europe/Berlin", "2026-03-29T00:59:59Z", "01:59:59")]
    [InlineData("Europe/Berlin", "2026-03-29T01:00:00Z", "03:00:00")]
    [InlineData("Asia/Kathmandu", "2026-03-29T01:00:00Z", "06:45:00")]
    [InlineData(null, "2026-03-29T01:00:00Z", "01:00:00 UTC")]
    public void The_clock_is_that_of_the_readers_place_and_says_utc_where_that_is_unknown(
        string? zone, string moment, string second)
    {
        Read("de-DE", zone);

        Assert.Equal(
            second, TimeText.FormatTimeWithSeconds(DateTimeOffset.Parse(moment, CultureInfo.InvariantCulture)));
    }

    [Theory]
    [InlineData("Pacific/Pago_Pago", 16)]
    [InlineData("Europe/Berlin", 17)]
    [InlineData("Pacific/Kiritimati", 18)]
    public void A_day_begins_at_midnight_where_the_reader_is(string zone, int day)
    {
        Read("en-US", zone);

        Assert.Equal(new DateOnly(2026, 12, day), TimeText.ToLocalDate(new(2026, 12, 17, 10, 30, 0, TimeSpan.Zero)));
    }

    [Theory]
    [InlineData("de-DE", "1,5", "1.5 s")]
    [InlineData("de-DE", "1.500", "1.5 s")]
    [InlineData("de-DE", "1.234,5", "1234.5 s")]
    [InlineData("en-US", "1.5", "1.5 s")]
    [InlineData("en-US", "1,234.5", "1234.5 s")]
    [InlineData("fr-FR", "12\u202f345,5 s", "12345.5 s")]
    [InlineData("de-CH", "12’345.5", "12345.5 s")]
    public void A_typed_number_may_have_the_signs_of_its_reader(string language, string typed, string response)
    {
        Read(language);
        var question = Samples.Read(Samples.Numeric);

        Assert.Equal(response, question.Read(OptionPositions.ToSubmission(question, [], typed)).Response);
    }

    [Theory]
    [InlineData("de-DE", "1.000", "1,000")]
    [InlineData("de-DE", "leader|1.000 ms", "leader|1,000 ms")]
    [InlineData("de-DE", "0.125", "0.125")]
    [InlineData("en-US", "1.000", "1.000")]
    public void A_point_that_may_group_thousands_is_as_doubtful_as_a_comma(string language, string typed, string plain)
    {
        Read(language);

        Assert.Equal(plain, TypedNumber.Normalize(typed));
    }

    private static void Read(string language, string? zone = null, CultureInfo? culture = null)
    {
        CultureInfo.CurrentUICulture = culture ?? CultureInfo.GetCultureInfo(language);
        VisitorLocale.TimeZone = zone is null ? null : TimeZoneInfo.FindSystemTimeZoneById(zone);
    }
}

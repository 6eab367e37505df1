using Interview.Architecture.Tests;
using Interview.Web.Site.Hosting;
using Microsoft.Extensions.Configuration;

namespace Interview.Web.Tests.Site.Startup;

public sealed class SettingNameTests
{
    private const string SettingList = "../../Promises/settings.txt";

    [Theory]
    [InlineData("Site:Adress", "There is no setting Site:Adress. Did you mean Site:Address?")]
    [InlineData("ConnectionString:Interview", "There is no setting ConnectionString. Did you mean ConnectionStrings?")]
    [InlineData("Providers:GitHub:Icon", "There is no setting Providers:GitHub:Icon. It has no effect.")]
    public void A_name_that_is_not_known_is_said_with_the_one_that_may_be_meant(string name, string line) =>
        Assert.Equal([line], Unknown(name));

    [Theory]
    [InlineData("Logging:LogLevel:Default")]
    [InlineData("Kestrel:Endpoints:Http:Url")]
    [InlineData("MAIL")]
    [InlineData("site:address")]
    [InlineData("Site:HstsIncludeSubDomains")]
    public void Other_names_are_nobody_s_concern(string name) => Assert.Empty(Unknown(name));

    [Fact]
    public void Every_setting_of_a_release_is_known() =>
        Assert.Empty(Promised.Entries(SettingList).SelectMany(line => Unknown(line.Split(" = ")[0])));

    [Fact]
    public void Every_setting_that_is_known_is_promised()
    {
        // Operators choose their providers' names.
        var promised = Promised.Entries(SettingList)
            .Select(line => line.Split(" = ")[0].Split(':'))
            .Select(parts => $"{parts[0]}:{parts[^1]}");

        Assert.Empty(SettingNameChecker.Known
            .SelectMany(section => section.Value.Select(name => $"{section.Key}:{name}"))
            .Except(promised, StringComparer.Ordinal));
    }

    private static IEnumerable<string> Unknown(string name) => SettingNameChecker.DescribeUnknownKeys(
        new ConfigurationBuilder()
            .AddInMemoryCollection([KeyValuePair.Create(name, (string?)"value")])
            .Build());
}

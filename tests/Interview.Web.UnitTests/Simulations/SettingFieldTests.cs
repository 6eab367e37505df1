using Bunit;
using Interview.Simulation.Scenarios;
using Interview.Web.Simulations;
using MudBlazor.Services;

namespace Interview.Web.UnitTests.Simulations;

public sealed class SettingFieldTests : BunitContext
{
    private static readonly IScenario Quorum = ScenarioCatalog.Find("quorum")!;

    private readonly List<string> _said = [];

    public SettingFieldTests()
    {
        Services.AddMudServices();
    }

    [Theory]
    [InlineData("w", "n=3&w=2", "1", "3", "1 to 3 replicas")]
    [InlineData("down", "n=5", "0", "5", "0 to 5 replicas")]
    public void A_number_has_its_unit_and_its_range_beside_the_others(
        string name, string query, string min, string max, string hint)
    {
        var field = Field(name, query);

        var input = field.Find("input");
        Assert.Equal((min, max), (input.GetAttribute("min"), input.GetAttribute("max")));
        Assert.Equal(hint, field.Find("small").TextContent);
    }

    [Fact]
    public void A_typed_number_is_handed_on_and_what_is_no_number_is_not()
    {
        var field = Field("w", "n=5&w=2");

        field.Find("input").Change("99");
        field.Find("input").Change("many");

        Assert.Equal(["99"], _said);
    }

    [Fact]
    public void A_switch_says_what_it_becomes()
    {
        Field("sloppy").Find("input").Change(true);
        Field("sloppy", "sloppy=on").Find("input").Change(false);

        Assert.Equal(["on", "off"], _said);
    }

    [Theory, InlineData("n"), InlineData("sloppy")]
    public void A_setting_has_a_label_and_says_what_it_means(string name)
    {
        var field = Field(name);

        var (input, parameter) = (field.Find("input"), Quorum.Parameters.Single(parameter => parameter.Name == name));
        Assert.Contains(parameter.Label, input.Closest("label")!.TextContent, StringComparison.Ordinal);
        Assert.Equal(parameter.Meaning, field.Find($"#{input.GetAttribute("aria-describedby")}").TextContent);
    }

    [Theory, InlineData("w"), InlineData("sloppy")]
    public void Locked_nothing_can_be_set(string name) => Assert.All(
        Field(name, isLocked: true).FindAll("input, button"), field => Assert.True(field.HasAttribute("disabled")));

    private IRenderedComponent<SettingField> Field(string name, string query = "", bool isLocked = false) =>
        Render<SettingField>(it => it
            .Add(shown => shown.Parameter, Quorum.Parameters.Single(parameter => parameter.Name == name))
            .Add(shown => shown.Settings, Settings.Read(Quorum, query).Settings)
            .Add(shown => shown.Words, SettingWords.None)
            .Add(shown => shown.Place, "set")
            .Add(shown => shown.IsLocked, isLocked)
            .Add(shown => shown.Changed, _said.Add));
}

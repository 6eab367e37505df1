using System.Text.RegularExpressions;

namespace Interview.Architecture.Tests;

/// <summary>Each UI control is defined once, in Shared/Controls.</summary>
public class KitTests
{
    private const string Web = "src/Interview.Web";

    /// <summary>A script drives these inputs, so they have to stay native and send no events to a circuit.</summary>
    private const string WidgetField = $"{Web}/Simulations/Widgets/WidgetField.razor";

    [Theory]
    [InlineData("SelectField", @"<(select|InputSelect|MudSelect|MudAutocomplete)\b")]
    [InlineData("SwitchField", @"<(MudSwitch|ScriptlessSwitch)\b|role=""switch""")]
    [InlineData("NumberField", @"[tT]ype=""number""|<(InputNumber|MudNumericField)\b")]
    [InlineData("Expander", @"<(details|MudExpansionPanel|MudCollapse)\b")]
    public void A_page_takes_the_piece_of_the_kit_and_builds_none_of_its_own(string piece, string ownMaking)
    {
        var pattern = new Regex(ownMaking, RegexOptions.ExplicitCapture, Regex.InfiniteMatchTimeout);
        var offences =
            from file in Repository.Files(Web, "*.razor")
            where Repository.Relative(file) != $"{Web}/Shared/Controls/{piece}.razor"
            where Repository.Relative(file) != WidgetField
            from line in File.ReadLines(file).Index()
            where pattern.IsMatch(line.Item)
            select $"{Repository.Relative(file)}:{line.Index + 1}: use <{piece}>";

        Repository.AssertNone(offences);
    }
}

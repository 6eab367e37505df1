using Interview.Data.Hiring.Assessing;
using Interview.Web.Hiring.Assessing;

namespace Interview.Web.UnitTests.Hiring.Assessing;

public sealed class HelpWordsTests
{
    [Theory]
    [InlineData(AllowedHelp.Notes)]
    [InlineData(AllowedHelp.Ai)]
    public void Rules_that_allow_searching_exclude_this_site(AllowedHelp help) =>
        Assert.Contains(
            "not the rest of this site", AssessmentHelpText.DescribeAllowedHelp(help), StringComparison.Ordinal);
}

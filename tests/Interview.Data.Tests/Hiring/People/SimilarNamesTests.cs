using Interview.Data.Hiring.People;

namespace Interview.Data.Tests.Hiring.People;

public sealed class SimilarNamesTests
{
    [Theory]
    [InlineData("rosa  díaz", true)]
    [InlineData("Díaz, Rosa", true)]
    [InlineData("Rosa M. Diaz", true)]
    [InlineData("R. Díaz", true)]
    [InlineData("Rsoa Díaz", true)]
    [InlineData("Rosa", true)]
    [InlineData("Rosa Parks", false)]
    [InlineData("Luis Díaz", false)]
    [InlineData("R. D.", false)]
    [InlineData("", false)]
    public void A_name_is_similar_despite_how_it_is_typed(string other, bool isSimilar) =>
        Assert.Equal(isSimilar, new SimilarNames("Rosa Díaz").Matches(other));
}

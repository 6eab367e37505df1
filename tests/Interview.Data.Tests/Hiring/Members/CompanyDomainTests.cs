using Interview.Data.Hiring.Members;

namespace Interview.Data.Tests.Hiring.Members;

public sealed class CompanyDomainTests
{
    [Theory]
    [InlineData("name@Example.ORG", "example.org")]
    [InlineData("name@bücher.example", "xn--bcher-kva.example")]
    [InlineData("name@xn--bcher-kva.example", "xn--bcher-kva.example")]
    [InlineData("name@gmail.com", null)]
    [InlineData("name@yahoo.co.uk", null)]
    [InlineData("name@privaterelay.appleid.com", null)]
    [InlineData("name@localhost", null)]
    [InlineData("name@example..org", null)]
    [InlineData("name@example.org@example.com", null)]
    [InlineData("@example.org", null)]
    [InlineData("example.org", null)]
    [InlineData("", null)]
    [InlineData(null, null)]
    public void An_address_belongs_to_the_company_that_its_domain_spells(string? address, string? domain) =>
        Assert.Equal(domain, CompanyDomain.Find(address));

    [Fact]
    public void A_domain_that_looks_like_another_one_is_not_that_one()
    {
        Assert.NotEqual("example.org", CompanyDomain.Find("name@ｅxample.org"));
        Assert.NotEqual("strasse.example", CompanyDomain.Find("name@straße.example"));
    }
}
